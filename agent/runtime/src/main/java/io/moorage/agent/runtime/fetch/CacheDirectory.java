package io.moorage.agent.runtime.fetch;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of the cache, in a directory that only the agent's user can enter. */
final class CacheDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(CacheDirectory.class);

    private final Path directory;

    CacheDirectory(Path directory) {
        this.directory = directory;
    }

    /** Deletes the files of an earlier run of the agent. */
    void clear() {
        if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            try (var files = Files.list(directory)) {
                requirePrivate();
                files.forEach(CacheDirectory::delete);
            } catch (IOException e) {
                LOG.warn("Cannot clear the fetcher cache '{}': {}.", directory, e.toString());
            }
        }
    }

    /** Creates the directory if it is missing, and checks that the disk can hold a file and its first copy. */
    synchronized void prepare(long bytes) throws IOException {
        if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectories(directory.resolve("..").normalize());
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        requirePrivate();
        if (Files.getFileStore(directory).getUsableSpace() / 2 < bytes) {
            throw new IOException("the disk of the cache is nearly full");
        }
    }

    /** Mesos' default directory is in {@code /tmp}, where another user could have created it first. */
    private void requirePrivate() throws IOException {
        if (!Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(Path.of("/proc/self")))
                || !PosixFilePermissions.fromString("rwx------")
                        .equals(Files.getPosixFilePermissions(directory, LinkOption.NOFOLLOW_LINKS))) {
            throw new IOException("'%s' must belong to the agent's user and have mode 0700".formatted(directory));
        }
    }

    OutputStream create(Path file) throws IOException {
        var out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
        try {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
            return out;
        } catch (IOException e) {
            out.close();
            throw e;
        }
    }

    /** Returns a value that changes when a file is modified or replaced, and is empty if it is missing. */
    static Map<String, Object> stamp(Path file) {
        try {
            return Files.readAttributes(file, "unix:ino,size,ctime", LinkOption.NOFOLLOW_LINKS);
        } catch (IOException missing) {
            return Map.of();
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("Cannot delete '{}' from the fetcher cache: {}.", file, e.toString());
        }
    }
}
