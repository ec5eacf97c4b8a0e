package io.moorage.master.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Facts about the location of a store, which is a path or {@code SCHEME://...}. */
public final class StoreLocations {
    private static final Pattern NETWORK_FILE_SYSTEM = Pattern.compile(
            "nfs4?|cifs|smb3|ceph|lustre|gpfs|beegfs|afs|gfs2|ocfs2|wekafs|fuse\\.(glusterfs|ceph.*|sshfs|s3fs|gcsfuse|juicefs|rclone|seaweedfs)");

    private StoreLocations() {}

    /** Returns whether the location is a directory outside the known network file systems. It need not exist. May block. */
    public static boolean isLocal(String location) {
        var plain = normalized(location);
        if (plain.contains("://")) {
            return false;
        }
        var path = Path.of(plain);
        while (path != null && !Files.exists(path)) {
            path = path.getParent();
        }
        try {
            return path == null
                    || !NETWORK_FILE_SYSTEM
                            .matcher(Files.getFileStore(path).type())
                            .matches();
        } catch (IOException unknown) {
            return true;
        }
    }

    /** Returns the location's path, if it is a directory. */
    public static Optional<Path> directory(String location) {
        return Optional.of(normalized(location))
                .filter(plain -> !plain.contains("://"))
                .map(Path::of);
    }

    /** Returns the location in a form that can be compared: an absolute path, or a URL without a final slash. */
    public static String normalized(String location) {
        var plain = location.replaceFirst("^file://", "");
        return plain.contains("://")
                ? plain.replaceFirst("(?<=[^:/])/+$", "")
                : Path.of(plain).toAbsolutePath().normalize().toString();
    }
}
