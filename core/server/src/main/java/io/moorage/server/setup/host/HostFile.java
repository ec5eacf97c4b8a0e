package io.moorage.server.setup.host;

import io.moorage.api.Blob;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Optional;

/** A file that a service needs. */
public record HostFile(Path path, Blob content, Access access) {
    /** Who may read a file, besides root. */
    public enum Access {
        PUBLIC("rw-r--r--"),
        /** The service can read it, but not change it. */
        SERVICE("rw-r-----"),
        /** The service owns it, and it is never printed. */
        SECRET("rw-------");

        private final String mode;

        Access(String mode) {
            this.mode = mode;
        }
    }

    public static HostFile text(Path path, String text, Access access) {
        return new HostFile(path, Blob.utf8(text), access);
    }

    public boolean isCurrent() throws IOException {
        return Files.isRegularFile(path) && Arrays.equals(Files.readAllBytes(path), content.toBytes());
    }

    /** Replaces the file atomically if its content differs. A link to it stays a link. */
    public void write(Optional<String> user) throws IOException {
        var target = access != Access.PUBLIC && Files.exists(path) ? path.toRealPath() : path;
        if (isCurrent()) {
            if (access != Access.PUBLIC) {
                restrict(target, user);
            }
            return;
        }
        var directory = target.resolveSibling("");
        createDirectories(directory);
        var draft = Files.createTempFile(directory, ".setup", "");
        try {
            restrict(Files.write(draft, content.toBytes(), LinkOption.NOFOLLOW_LINKS), user);
            DiskFiles.replaceWith(draft, target);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private void restrict(Path file, Optional<String> user) throws IOException {
        var attributes = Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        var accounts = file.getFileSystem().getUserPrincipalLookupService();
        if (user.isPresent() && access == Access.SECRET) {
            attributes.setOwner(accounts.lookupPrincipalByName(user.get()));
        } else if (user.isPresent() && access == Access.SERVICE) {
            attributes.setGroup(accounts.lookupPrincipalByGroupName(user.get()));
        }
        attributes.setPermissions(PosixFilePermissions.fromString(access.mode));
    }

    /** Creates directories that the users of services and tasks can enter, whatever the umask is. */
    public static void createDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            createDirectories(directory.resolveSibling(""));
            Files.setPosixFilePermissions(
                    Files.createDirectories(directory), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }
}
