package io.moorage.trust;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;
import java.util.UUID;

/** Files that nobody but their owner may read or change. */
final class OwnedFile {
    private static final Set<PosixFilePermission> OWNER_ALONE =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private OwnedFile() {}

    /** Creates a file and its directory, and fails if the file exists. A power loss leaves it complete or absent. */
    static void create(Path file, String text) throws IOException {
        var draft = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID());
        try {
            write(draft, text);
            publish(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
        syncDirectoryOf(file);
    }

    /** A link also refuses a file that appears meanwhile, but not every file system has links. */
    private static void publish(Path draft, Path file) throws IOException {
        try {
            Files.createLink(file, draft);
        } catch (FileSystemException e) {
            Files.move(draft, file);
        }
    }

    private static void write(Path file, String text) throws IOException {
        var folder = file.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        try (var channel = FileChannel.open(
                file,
                EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(OWNER_ALONE))) {
            var bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    /** Writes a file atomically. An existing file keeps its owner, which matters when root replaces it. */
    static void replace(Path file, String text) throws IOException {
        var fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(fresh);
        write(fresh, text);
        if (Files.exists(file)) {
            Files.getFileAttributeView(fresh, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setOwner(Files.getOwner(file));
        }
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncDirectoryOf(file);
    }

    /** Makes the name of a new file or directory survive a power failure. */
    static void syncDirectoryOf(Path path) throws IOException {
        try (var directory = FileChannel.open(path.toAbsolutePath().resolveSibling("."), StandardOpenOption.READ)) {
            directory.force(true);
        }
    }

    /** @throws IOException with a sentence if others than its owner may read or change it */
    static void verify(Path file, String what, String remedy) throws IOException {
        var permissions = Files.getPosixFilePermissions(file);
        var forbidden = EnumSet.noneOf(PosixFilePermission.class);
        forbidden.addAll(permissions);
        forbidden.removeAll(OWNER_ALONE);
        forbidden.remove(PosixFilePermission.OWNER_EXECUTE);
        if (!forbidden.isEmpty()) {
            throw new IOException("%s in '%s' is accessible to other users (%s). Run 'chmod 600 %s'. %s"
                    .formatted(what, file, PosixFilePermissions.toString(permissions), file, remedy));
        }
    }
}
