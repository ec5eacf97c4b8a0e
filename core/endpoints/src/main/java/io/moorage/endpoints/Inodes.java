package io.moorage.endpoints;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The inodes of a file system. Every file, directory and link needs one. */
public record Inodes(long total, long free) {
    /** For file systems that allocate inodes on demand, such as Btrfs, and for those that cannot be read. */
    public static final Inodes UNLIMITED = new Inodes(0, 0);

    private static final Pattern COUNTS = Pattern.compile("(\\d{1,18}) (\\d{1,18})\n");

    /** Runs stat(1), because the JDK does not report inodes. Blocks. */
    public static Inodes read(Path directory) {
        var stat = new ProcessBuilder("stat", "-f", "-c", "%c %d", "--", directory.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try (var output = stat.start().getInputStream()) {
            var counts = COUNTS.matcher(new String(output.readAllBytes(), StandardCharsets.US_ASCII));
            return counts.matches()
                    ? new Inodes(Long.parseLong(counts.group(1)), Long.parseLong(counts.group(2)))
                    : UNLIMITED;
        } catch (IOException noProgram) {
            return UNLIMITED;
        }
    }

    public boolean limited() {
        return total > 0;
    }

    /** Returns the used fraction, from 0 to 1. */
    public double usage() {
        return limited() ? 1 - (double) free / total : 0;
    }
}
