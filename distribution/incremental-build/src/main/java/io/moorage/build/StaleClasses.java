package io.moorage.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Deletes the class files that the edits since the last build have outdated.
 *
 * <p>Maven either recompiles a changed module and every module that depends on it, or only the files whose class is missing or
 * older. The first is slow. The second is correct only after this step, which also deletes the classes that use a changed
 * {@link Outline}.
 */
public final class StaleClasses {
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");

    /** Beyond this many changed outlines, finding their users saves little, and everything is compiled again. */
    static final int OUTLINES_MAX = 600;

    private StaleClasses() {}

    /** Takes the root of the checkout, and the modules' build directory, such as {@code target}. */
    public static void main(String[] args) throws IOException {
        delete(Path.of(args[0]), args[1]);
    }

    static void delete(Path root, String buildDirectory) throws IOException {
        var compilations = new ArrayList<Compilation>();
        var modules = MODULE.matcher(Files.readString(root.resolve("pom.xml")));
        while (modules.find()) {
            compilations.addAll(Compilation.ofModule(root, root.resolve(modules.group(1)), buildDirectory));
        }
        var compiled = compilations.stream().filter(Compilation::hasOutput).toList();
        if (!compiled.isEmpty()) {
            boolean unknownBuild = compilations.stream().anyMatch(Compilation::hasMavenStatus);
            var changed = new ArrayList<Outline>();
            for (var compilation : compilations) {
                changed.addAll(compilation.deleteEditedClasses(unknownBuild));
            }
            if (changed.size() > OUTLINES_MAX) {
                for (var compilation : compiled) {
                    compilation.deleteOutput();
                }
            } else if (!changed.isEmpty()) {
                deleteUsers(changed, compilations);
            }
        }
        // Last, so that an interrupted run is repeated.
        for (var compilation : compilations) {
            compilation.saveSnapshot();
        }
    }

    /** A file that inherits from a changed one has changed too, so its users follow in the next round. */
    private static void deleteUsers(List<Outline> edited, List<Compilation> compilations) throws IOException {
        var unchanged = new ArrayList<CompiledSource>();
        for (var compilation : compilations) {
            unchanged.addAll(compilation.sources());
        }
        var inheritedNames = new HashSet<String>();
        for (var changed = edited; !changed.isEmpty(); ) {
            Set<String> types = new HashSet<>();
            for (var outline : changed) {
                types.addAll(outline.topLevelTypes());
                inheritedNames.addAll(outline.typeNames());
            }
            changed = new ArrayList<>();
            for (var sources = unchanged.iterator(); sources.hasNext(); ) {
                var source = sources.next();
                if (source.usesAnyOf(types)) {
                    source.deleteClasses();
                    var outline = source.outline();
                    if (!Collections.disjoint(outline.inheritsFrom(), inheritedNames)) {
                        changed.add(outline);
                        sources.remove();
                    }
                }
            }
        }
    }
}
