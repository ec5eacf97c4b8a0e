package io.moorage.plugin.directory;

import io.moorage.api.store.ObjectKeys;
import io.moorage.api.store.ObjectStore;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.pf4j.Extension;

/**
 * Stores each object as a file that only the master's user can read. Several processes may share the directory.
 *
 * <p>Calls have no timeout of their own, so a hung NFS mount blocks them.
 */
@Extension
public final class DirectoryStore implements ObjectStore {
    /** No key starts with a dot, so no call reaches the temporary files in this directory. */
    private static final String INCOMING = ".incoming";

    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);
    private static final int RENAME_ATTEMPTS_MAX = 100;
    private static final int BUFFER_BYTES = 64 * 1024;

    private Path root = Path.of("");

    @Override
    public String scheme() {
        return "file";
    }

    @Override
    public void open(String location) {
        root = Path.of(location);
        if (!root.isAbsolute()) {
            throw new IllegalArgumentException("Directory '%s' must be an absolute path.".formatted(location));
        }
    }

    @Override
    public void put(String key, InputStream content, long length) throws IOException {
        var file = root.resolve(ObjectKeys.checked(key));
        checkAvailable();
        if (createDirectory(root)) {
            sync(root.resolve(".."));
        }
        var incoming = root.resolve(INCOMING);
        createDirectory(incoming);
        var temporary = Files.createTempFile(incoming, "", "");
        try {
            deleteAbandoned(incoming, Files.getLastModifiedTime(temporary).toInstant());
            write(temporary, content, length);
            rename(temporary, file, directories(key));
        } finally {
            Files.deleteIfExists(temporary);
        }
        // Another put may have created these directories without having synced them yet.
        for (var directory : directories(key)) {
            sync(directory);
        }
        sync(root);
    }

    @Override
    public byte[] read(String key, long offset, int length) throws IOException {
        var file = root.resolve(ObjectKeys.checked(key));
        checkAvailable();
        try (var channel = FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            var bytes = new byte[Math.clamp(channel.size() - offset, 0, length)];
            var in = Channels.newInputStream(channel.position(Math.min(offset, channel.size())));
            int count = in.readNBytes(bytes, 0, bytes.length);
            return count == bytes.length ? bytes : Arrays.copyOf(bytes, count);
        }
    }

    @Override
    public List<Entry> list(String directory) throws IOException {
        var path = root.resolve(ObjectKeys.checked(directory));
        checkAvailable();
        return files(path).entrySet().stream()
                .map(file -> new Entry(
                        directory + "/" + file.getKey().getFileName(),
                        file.getValue().size()))
                .filter(entry -> ObjectKeys.isValid(entry.key()))
                .toList();
    }

    @Override
    public void delete(String key) throws IOException {
        var file = root.resolve(ObjectKeys.checked(key));
        checkAvailable();
        Files.deleteIfExists(file);
        for (var directory : directories(key).reversed()) {
            try {
                if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                    Files.deleteIfExists(directory);
                }
            } catch (DirectoryNotEmptyException inUse) {
                return;
            }
        }
    }

    /** A missing parent usually means an unmounted file system, which must not look like an empty store. */
    private void checkAvailable() throws IOException {
        if (!Files.isDirectory(root.resolveSibling("."))) {
            throw new IOException(
                    "Cannot use directory '%s': its parent is missing or inaccessible. Create or mount the parent."
                            .formatted(root));
        }
    }

    /** Returns the directories between the root and an object, outermost first. */
    private List<Path> directories(String key) {
        var directories = new ArrayList<Path>();
        for (int slash = key.indexOf('/'); slash >= 0; slash = key.indexOf('/', slash + 1)) {
            directories.add(root.resolve(key.substring(0, slash)));
        }
        return directories;
    }

    private static void write(Path file, InputStream content, long length) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            var out = Channels.newOutputStream(channel);
            var buffer = new byte[BUFFER_BYTES];
            for (long left = length; left > 0; ) {
                int count = content.read(buffer, 0, (int) Math.min(left, buffer.length));
                if (count < 0) {
                    throw new EOFException("The content ended after %d of %d bytes.".formatted(length - left, length));
                }
                out.write(buffer, 0, count);
                left -= count;
            }
            channel.force(true);
        }
    }

    /** A concurrent delete, also of another master, may remove the directories while they are still empty. */
    private static void rename(Path temporary, Path file, List<Path> directories) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                for (var directory : directories) {
                    createDirectory(directory);
                }
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
                return;
            } catch (NoSuchFileException e) {
                if (attempt == RENAME_ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }

    /** The time comes from the file system, because a file server's clock may be behind this host's. */
    private static void deleteAbandoned(Path incoming, Instant now) throws IOException {
        var limit = now.minus(ABANDONED_AFTER);
        for (var file : files(incoming).entrySet()) {
            if (file.getValue().lastModifiedTime().toInstant().isBefore(limit)) {
                Files.deleteIfExists(file.getKey());
            }
        }
    }

    /** Returns the regular files of a directory, which need not exist. */
    private static Map<Path, BasicFileAttributes> files(Path directory) throws IOException {
        var files = new HashMap<Path, BasicFileAttributes>();
        try (var paths = Files.newDirectoryStream(directory)) {
            for (var path : paths) {
                try {
                    files.put(path, Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
                } catch (NoSuchFileException deleted) {
                    // A concurrent call has deleted or renamed the file.
                }
            }
        } catch (NoSuchFileException missing) {
            return Map.of();
        } catch (DirectoryIteratorException e) {
            throw new IOException("Cannot list '%s': %s".formatted(directory, e.getCause()), e);
        }
        files.values().removeIf(file -> !file.isRegularFile());
        return files;
    }

    private static boolean createDirectory(Path directory) throws IOException {
        try {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            return true;
        } catch (FileAlreadyExistsException exists) {
            return false;
        }
    }

    private static void sync(Path directory) throws IOException {
        try (var channel = FileChannel.open(directory)) {
            channel.force(true);
        } catch (NoSuchFileException deleted) {
            // A concurrent call has already deleted the object.
        }
    }
}
