package io.moorage.cli.workload.directory;

import io.moorage.codec.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The walk through a directory of definitions. Every entry becomes a candidate, or is recorded as ignored or unread. */
final class DefinitionFiles {
    /** A larger file is data, because no request could carry it. */
    static final long FILE_BYTES_MAX = 16 << 20;

    private final List<Path> candidates = new ArrayList<>();
    private final List<Path> ignored = new ArrayList<>();
    private final Map<Path, String> unread = new LinkedHashMap<>();
    private final Set<Path> visited = new HashSet<>();
    private final ArrayDeque<Path> links = new ArrayDeque<>();
    private final Path realRoot;

    /** Reads each directory once, and under its own name if a link leads to it too. */
    DefinitionFiles(Path root) throws IOException {
        realRoot = root.toRealPath();
        visit(root);
        while (!links.isEmpty()) {
            visit(links.remove());
        }
    }

    /** Returns the YAML and JSON files. */
    List<Path> candidates() {
        return candidates;
    }

    /** Returns the files and directories that do not count because of their names. */
    List<Path> ignored() {
        return ignored;
    }

    /** Returns the entries that may hold definitions but cannot be read, each with the cause. */
    Map<Path, String> unread() {
        return unread;
    }

    static boolean hasDefinitionName(Path file) {
        return String.valueOf(file.getFileName()).matches("(?is).*\\.(ya?ml|json)");
    }

    static String text(Path file) throws IOException {
        return UserText.decode(Files.readAllBytes(file));
    }

    private void visit(Path directory) throws IOException {
        var real = directory.toRealPath();
        if (!visited.add(real)) {
            return;
        }
        // The definitions of the neighboring environments must not be applied.
        if (realRoot.startsWith(real) && !real.equals(realRoot)) {
            unread.put(directory, "is a link to a directory further up");
            return;
        }
        List<Path> entries;
        try (var listed = Files.list(directory)) {
            entries = listed.sorted().toList();
        }
        if (entries.isEmpty() && isSubmodule(real)) {
            unread.put(directory, "is a git submodule that is not checked out");
        }
        for (var entry : entries) {
            add(entry);
        }
    }

    private void add(Path entry) throws IOException {
        var name = entry.getFileName().toString();
        if (name.startsWith(".") || name.equals("node_modules")) {
            ignored.add(entry);
        } else if (Files.isDirectory(entry) && Files.isSymbolicLink(entry)) {
            links.add(entry);
        } else if (Files.isDirectory(entry)) {
            visit(entry);
        } else if (!hasDefinitionName(entry)) {
            if (Files.exists(entry)) {
                ignored.add(entry);
            } else {
                unread.put(entry, "is a broken link, or is not accessible");
            }
        } else if (Files.size(entry) > FILE_BYTES_MAX) {
            unread.put(entry, "is larger than 16 MiB");
        } else if (!Files.isRegularFile(entry)) {
            unread.put(entry, "is not a regular file");
        } else {
            candidates.add(entry);
        }
    }

    private static boolean isSubmodule(Path directory) throws IOException {
        for (var top = directory.getParent(); top != null; top = top.getParent()) {
            var modules = top.resolve(".gitmodules");
            if (Files.isRegularFile(modules)) {
                var path = top.relativize(directory).toString().replace('\\', '/');
                return Pattern.compile("(?m)^\\s*path\\s*=\\s*\"?%s\"?\\s*$".formatted(Pattern.quote(path)))
                        .matcher(text(modules))
                        .find();
            }
        }
        return false;
    }
}
