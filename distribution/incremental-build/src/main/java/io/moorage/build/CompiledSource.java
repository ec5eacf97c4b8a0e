package io.moorage.build;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** A Java file with the class files that were compiled from it. */
final class CompiledSource {
    private final Path source;
    private final Path directory;
    private final String name;
    /** The source and the class files as text, read on first use. */
    private final List<String> contents = new ArrayList<>();

    /** Takes as {@code output} the source's own path below the directory of classes. */
    CompiledSource(Path source, Path output) {
        this.source = source;
        directory = output.resolveSibling("");
        name = source.getFileName().toString().replace(".java", "");
    }

    /**
     * Returns whether this file uses one of the types, such as {@code io/moorage/api/Offer}. The class files name the types of
     * expressions, which the source need not. The source names inlined constants and unused imports, which they do not.
     */
    boolean usesAnyOf(Set<String> types) throws IOException {
        if (contents.isEmpty()) {
            contents.add(text());
            for (var file : classFiles()) {
                contents.add(Files.readString(file, ISO_8859_1));
            }
        }
        var text = contents.getFirst();
        var classes = contents.subList(1, contents.size());
        for (var type : types) {
            int slash = type.lastIndexOf('/');
            var simpleName = type.substring(slash + 1);
            var prefix = type.substring(0, Math.max(slash, 0)).replace('/', '.');
            if (text.contains(simpleName)
                    && Pattern.compile(Pattern.quote(prefix) + "(;|\\.\\*|\\." + simpleName + "\\b)")
                            .matcher(text)
                            .find()
                    && hasWord(text, simpleName)) {
                return true;
            }
            if (classes.stream().anyMatch(bytes -> bytes.contains(type) && hasWord(bytes, simpleName))) {
                return true;
            }
        }
        return false;
    }

    Outline outline() throws IOException {
        return Outline.parse(text());
    }

    void deleteClasses() throws IOException {
        for (var file : classFiles()) {
            Files.delete(file);
        }
    }

    private String text() throws IOException {
        return new String(Files.readAllBytes(source), UTF_8);
    }

    private List<Path> classFiles() throws IOException {
        var files = new ArrayList<Path>();
        var names = directory.toFile().list();
        for (var file : names == null ? new String[0] : names) {
            if (file.equals(name + ".class") || file.startsWith(name + "$")) {
                files.add(directory.resolve(file));
            }
        }
        return files;
    }

    private static boolean hasWord(String text, String word) {
        return Pattern.compile("\\b" + Pattern.quote(word) + "\\b")
                .matcher(text)
                .find();
    }
}
