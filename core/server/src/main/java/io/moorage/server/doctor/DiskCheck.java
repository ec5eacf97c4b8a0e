package io.moorage.server.doctor;

import io.moorage.cli.text.Words;
import io.moorage.endpoints.Inodes;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What {@code moor doctor} reports about the file system of a master's data.
 *
 * @param place where the file system is, as the end of a sentence
 */
record DiskCheck(String place, long totalBytes, long freeBytes, Inodes inodes) {
    private static final long FREE_BYTES_MIN = 1L << 30;
    private static final long FREE_INODES_CRITICAL = 50;
    private static final long FREE_INODES_LOW = 1000;
    private static final double INODE_USAGE_HIGH = 0.85;

    /** Empty if the directory does not exist. */
    static Optional<DiskCheck> of(Path data) {
        var disk = data.toFile();
        return Optional.of(new DiskCheck(
                        "in '%s'".formatted(data), disk.getTotalSpace(), disk.getUsableSpace(), Inodes.read(data)))
                .filter(check -> check.totalBytes > 0);
    }

    /** Reads a master's {@code /metrics}; empty if they lack the disk. */
    static Optional<DiskCheck> ofMetrics(String master, String text) {
        return Optional.of(new DiskCheck(
                        "on the master " + master,
                        gauge(text, "size_bytes"),
                        gauge(text, "free_bytes"),
                        new Inodes(gauge(text, "inodes"), gauge(text, "free_inodes"))))
                .filter(check -> check.totalBytes > 0);
    }

    private static long gauge(String text, String name) {
        var line = Pattern.compile("(?m)^moorage_disk_" + name + " (\\d+(\\.\\d+)?(E\\d+)?)$")
                .matcher(text);
        return line.find() ? (long) Double.parseDouble(line.group(1)) : 0;
    }

    boolean sameSize(DiskCheck other) {
        return totalBytes == other.totalBytes && inodes.total() == other.inodes.total();
    }

    boolean critical() {
        return freeBytes < FREE_BYTES_MIN || (inodes.limited() && inodes.free() < FREE_INODES_CRITICAL);
    }

    boolean fewInodes() {
        return inodes.limited() && (inodes.free() < FREE_INODES_LOW || inodes.usage() > INODE_USAGE_HIGH);
    }

    String sentence() {
        var free = Words.mebibytes((double) (freeBytes >> 20));
        if (fewInodes()) {
            return "only %d of %d inodes (and %s) free %s; the registry rejects writes when none is left."
                    .formatted(inodes.free(), inodes.total(), free, place);
        }
        return critical()
                ? "only %s free %s; the registry rejects writes when the disk is full.".formatted(free, place)
                : "%s free %s.".formatted(free, place);
    }
}
