package io.moorage.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** One directory of classes, such as {@code target/test-classes}, with the files that Maven builds it from. */
final class Compilation {
    private static final Pattern PARENT = Pattern.compile("<relativePath>(.+?pom\\.xml)</relativePath>");

    private final Path module;
    private final Path output;
    private final Snapshot snapshot;

    private Compilation(Path root, Path module, Path output, String... sourceSets) throws IOException {
        this.module = module;
        this.output = output;
        var inputs = new ArrayList<>(List.of(root.resolve("pom.xml"), module.resolve("pom.xml")));
        var parent = PARENT.matcher(Files.readString(module.resolve("pom.xml")));
        if (parent.find()) {
            inputs.add(module.resolve(parent.group(1)).normalize());
        }
        for (var name : sourceSets) {
            inputs.add(module.resolve("src/" + name + "/java"));
            inputs.add(module.resolve("src/" + name + "/resources"));
        }
        snapshot = new Snapshot(Path.of(output + ".snapshot"), module, inputs);
    }

    static List<Compilation> ofModule(Path root, Path module, String buildDirectory) throws IOException {
        var build = module.resolve(buildDirectory);
        return List.of(
                new Compilation(root, module, build.resolve("classes"), "main"),
                new Compilation(root, module, build.resolve("fixture-classes"), "fixtures"),
                new Compilation(root, module, build.resolve("test-classes"), "test", "fixtures"));
    }

    boolean hasOutput() {
        return Files.isDirectory(output);
    }

    /** Returns whether Maven has built here without {@link StaleClasses}. Only such a build keeps a status. */
    boolean hasMavenStatus() {
        return Files.exists(mavenStatus());
    }

    /**
     * Deletes the classes of edited files, and returns the outlines that have changed, both old and new.
     *
     * @param unknownBuild whether another build may have compiled a version between the snapshot's and the present one
     */
    List<Outline> deleteEditedClasses(boolean unknownBuild) throws IOException {
        var changed = new ArrayList<Outline>();
        for (var edit : snapshot.edits()) {
            if (edit.name().endsWith(".java")) {
                var before = edit.before().map(Outline::parse);
                var after = edit.after().map(Outline::parse);
                if (unknownBuild || !before.equals(after)) {
                    before.ifPresent(changed::add);
                    after.ifPresent(changed::add);
                    // PF4J only adds to its index of extensions.
                    if (edit.before().orElse("").contains("@Extension")) {
                        deleteOutput();
                    }
                }
                source(edit.name()).deleteClasses();
            }
            // Maven removes nothing that a deleted file left behind, such as a resource or an entry in a plugin's
            // index.
            boolean settings = edit.name().endsWith("pom.xml") || edit.name().endsWith("package-info.java");
            if (edit.after().isEmpty() || (settings && !edit.before().equals(edit.after()))) {
                deleteOutput();
            }
        }
        return changed;
    }

    void deleteOutput() throws IOException {
        deleteTree(output);
    }

    List<CompiledSource> sources() {
        return snapshot.names().stream()
                .filter(name -> name.matches("src/\\w+/java/.*\\.java"))
                .map(this::source)
                .toList();
    }

    void saveSnapshot() throws IOException {
        snapshot.save();
        deleteTree(mavenStatus());
    }

    private CompiledSource source(String name) {
        return new CompiledSource(module.resolve(name), output.resolve(name.replaceFirst("^src/\\w+/\\w+/", "")));
    }

    private Path mavenStatus() {
        return output.resolveSibling("maven-status");
    }

    private static void deleteTree(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (var paths = Files.walk(directory)) {
                for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
