package io.moorage.agent.runtime.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The file that records where an agent's cgroups are. After the header, each line has a key and a path. The key is a
 * version 1 controller, {@code unified}, or {@code unified-N} for an earlier location that still has tasks.
 */
record CgroupLocations(Path file) {
    static final String V2 = "unified";
    private static final String HEADER = "moorage-cgroups 1";

    SortedMap<String, Path> read() throws IOException {
        var bases = new TreeMap<String, Path>();
        if (!Files.exists(file)) {
            return bases;
        }
        var lines = Files.readAllLines(file);
        if (lines.isEmpty() || !lines.getFirst().equals(HEADER)) {
            throw new IOException("'%s' does not start with '%s'; the file is corrupt or was written by a newer version"
                    .formatted(file, HEADER));
        }
        for (var line : lines.subList(1, lines.size())) {
            int blank = line.indexOf(' ');
            if (blank > 0) {
                bases.put(line.substring(0, blank), Path.of(line.substring(blank + 1)));
            }
        }
        return bases;
    }

    void write(Map<String, Path> bases) throws IOException {
        var text = new StringBuilder(HEADER).append('\n');
        bases.forEach((key, base) -> text.append(key).append(' ').append(base).append('\n'));
        Files.createDirectories(file.resolveSibling(".").normalize());
        var draft = Files.writeString(Path.of(file + ".new"), "");
        Files.move(Files.writeString(draft, text, StandardOpenOption.DSYNC), file, StandardCopyOption.ATOMIC_MOVE);
    }
}
