package io.moorage.agent.runtime.files;

import io.moorage.api.Blob;
import io.moorage.api.bundle.BundleEntry;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;

/**
 * Replaces files in a sandbox atomically, also while its task runs. The task controls every name in the sandbox, so the
 * agent opens only directories there. It prepares a file beside the sandbox and renames it into an open directory, which
 * replaces a link or a FIFO without touching what that leads to.
 */
public record SandboxFiles(Path sandbox) {

    /** Writes a file and its missing directories, which get the sandbox's owner. */
    public void replace(String path, Blob content, boolean executable) throws IOException {
        try (var outside = open(Objects.requireNonNull(sandbox.getParent()));
                var root = open(sandbox)) {
            replace(outside, root, Path.of(path), content, executable);
        } finally {
            Files.deleteIfExists(staged());
        }
    }

    /** Opens a regular file without following a link. */
    public InputStream read(String path) throws IOException {
        if (!BundleEntry.isInside(path)) {
            throw new IOException("'%.200s' is not inside the sandbox".formatted(path));
        }
        try {
            return Channels.newInputStream(TaskFile.OPENER.read(sandbox, List.of(path.split("/", -1))));
        } catch (NoSuchFileException e) {
            throw new IOException("'%.200s' does not exist".formatted(path), e);
        }
    }

    private void replace(
            SecureDirectoryStream<Path> outside,
            SecureDirectoryStream<Path> directory,
            Path path,
            Blob content,
            boolean executable)
            throws IOException {
        var name = path.getName(0);
        if (path.getNameCount() == 1) {
            Files.deleteIfExists(staged());
            Files.write(staged(), content.toBytes(), StandardOpenOption.CREATE_NEW);
            moveIn(outside, directory, name, executable ? "rwxr-xr-x" : "rw-r--r--");
            return;
        }
        try {
            attributes(directory, name);
        } catch (NoSuchFileException missing) {
            Files.deleteIfExists(staged());
            Files.createDirectory(staged());
            moveIn(outside, directory, name, "rwxr-xr-x");
        }
        try (var next = enter(directory, name)) {
            replace(outside, next, path.subpath(1, path.getNameCount()), content, executable);
        }
    }

    private void moveIn(
            SecureDirectoryStream<Path> outside, SecureDirectoryStream<Path> directory, Path name, String mode)
            throws IOException {
        Files.setPosixFilePermissions(staged(), PosixFilePermissions.fromString(mode));
        for (var id : List.of("unix:gid", "unix:uid")) {
            var owner = Files.getAttribute(sandbox, id);
            if (!owner.equals(Files.getAttribute(staged(), id))) {
                Files.setAttribute(staged(), id, owner);
            }
        }
        outside.move(staged().getFileName(), directory, name);
    }

    /**
     * Opens "NAME/.", because opening a FIFO by its own name would block. That follows a link, so the result is compared
     * with the entry itself.
     */
    private static SecureDirectoryStream<Path> enter(SecureDirectoryStream<Path> directory, Path name)
            throws IOException {
        var entry = attributes(directory, name);
        if (entry.isDirectory()) {
            var opened = directory.newDirectoryStream(name.resolve("."));
            boolean same = false;
            try {
                same = entry.fileKey()
                        .equals(opened.getFileAttributeView(BasicFileAttributeView.class)
                                .readAttributes()
                                .fileKey());
            } finally {
                if (!same) {
                    opened.close();
                }
            }
            if (same) {
                return opened;
            }
        }
        throw new IOException("'%s' is a link, or not a directory".formatted(name));
    }

    private static BasicFileAttributes attributes(SecureDirectoryStream<Path> directory, Path name) throws IOException {
        return directory
                .getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .readAttributes();
    }

    private Path staged() {
        return sandbox.resolveSibling("." + sandbox.getFileName() + ".file");
    }

    @SuppressWarnings("StreamResourceLeak") // The caller closes it.
    private static SecureDirectoryStream<Path> open(Path directory) throws IOException {
        var stream = Files.newDirectoryStream(directory.resolve("."));
        if (stream instanceof SecureDirectoryStream<Path> secure) {
            return secure;
        }
        stream.close();
        throw new IOException("this platform cannot open files relative to a directory");
    }
}
