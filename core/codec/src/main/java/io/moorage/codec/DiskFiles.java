package io.moorage.codec;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.concurrent.ThreadLocalRandom;

/** The operations on files that {@link Files} lacks. */
public final class DiskFiles {
    private DiskFiles() {}

    /** Returns whether a path's file system has POSIX permissions, which that of Windows has not. */
    public static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Makes the content of a file, or the names in a directory, survive a loss of power. */
    public static void sync(Path path) throws IOException {
        if (!isPosix(path) && Files.isDirectory(path)) {
            return; // Windows cannot open a directory.
        }
        try (var channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    /**
     * Replaces a file's text. After a loss of power, the file has either the old text or, once this has returned, the new.
     * Several processes may replace the same file at once.
     */
    public static void replace(Path file, String text) throws IOException {
        // A random UUID would load the security providers, which slows every start.
        var unique = Long.toHexString(ThreadLocalRandom.current().nextLong());
        var draft = file.resolveSibling(file.getFileName() + "." + unique + ".new");
        try {
            replaceWith(Files.writeString(draft, text), file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Like {@link #replace}, with the content of a draft in the same directory. The file gets the draft's permissions. */
    public static void replaceWith(Path draft, Path file) throws IOException {
        sync(draft);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.resolveSibling("."));
    }

    /** Syncs a directory with everything below it. */
    public static void syncTree(Path directory) throws IOException {
        try (var paths = Files.walk(directory)) {
            for (var path : paths.toList()) {
                sync(path);
            }
        }
    }

    /** Deletes a directory with its content, if it exists. Does not follow links. */
    public static void deleteTree(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (var paths = Files.walk(directory)) {
                for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(path);
                }
            }
        }
    }
}
