package io.moorage.agent.daemon.volumes.copy;

import static io.moorage.agent.daemon.volumes.copy.FileCalls.failedWith;
import static io.moorage.agent.daemon.volumes.copy.FileCalls.terminated;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The owner, mode, times and extended attributes of a file. */
record FileMetadata(int user, int group, int mode, Time accessed, Time modified, Map<String, String> attributes) {
    /** Linux' limit for one value, and for the list of names. */
    static final int VALUE_BYTES_MAX = 64 << 10;

    /** For the names and values of one file together. */
    static final int ATTRIBUTE_BYTES_MAX = 256 << 10;

    /** A timestamp. Some file systems store more than an {@code Instant} can hold. */
    record Time(long seconds, int nanos) {}

    FileMetadata {
        attributes = Map.copyOf(attributes);
    }

    static FileMetadata of(FileHandle file, FileStatus status) throws IOException {
        var attributes = new HashMap<String, String>();
        long total = 0;
        for (var name : attributeNames(file)) {
            var value = new byte[VALUE_BYTES_MAX];
            long length = FileCalls.getxattr(file.path(), terminated(name), value, value.length);
            if (!failedWith(length, FileCalls.ENODATA)) {
                attributes.put(name, FileCalls.text(value, file.check(length, "read the attributes of")));
                total += name.length() + length;
            }
            if (total > ATTRIBUTE_BYTES_MAX) {
                throw file.failure("copy", "its extended attributes exceed %d bytes".formatted(ATTRIBUTE_BYTES_MAX));
            }
        }
        return new FileMetadata(
                status.user(), status.group(), status.mode(), status.accessed(), status.modified(), attributes);
    }

    private static List<String> attributeNames(FileHandle file) throws IOException {
        long needed = FileCalls.listxattr(file.path(), new byte[1], 0);
        if (needed == 0 || failedWith(needed, FileCalls.EOPNOTSUPP)) {
            return List.of();
        }
        var names = new byte[VALUE_BYTES_MAX];
        long length = file.check(FileCalls.listxattr(file.path(), names, names.length), "list the attributes of");
        return Stream.of(FileCalls.text(names, length).split("\0", -1))
                .filter(FileMetadata::isCopied)
                .toList();
    }

    /** The other attributes grant privileges, or belong to the host. */
    private static boolean isCopied(String name) {
        return name.startsWith("user.") || name.startsWith("system.posix_acl_");
    }

    FileMetadata withoutSetId() {
        return new FileMetadata(user, group, mode & ~06000, accessed, modified, attributes);
    }

    void applyTo(FileHandle file, TreeEntry.FileType type) throws IOException {
        int owned = FileCalls.fchownat(file.descriptor(), terminated(""), user, group, FileCalls.AT_EMPTY_PATH);
        if (failedWith(owned, FileCalls.EPERM)) {
            throw file.failure(
                    "copy", "only an agent that runs as root can give it the owner %d:%d".formatted(user, group));
        }
        file.check(owned, "set the owner of");
        if (type != TreeEntry.FileType.SYMBOLIC_LINK) {
            applyAttributes(file);
            file.setMode(mode);
        }
        long[] times = {accessed.seconds(), accessed.nanos(), modified.seconds(), modified.nanos()};
        file.check(FileCalls.utimensat(FileCalls.AT_FDCWD, file.path(), times, 0), "set the times of");
    }

    private void applyAttributes(FileHandle file) throws IOException {
        // This includes an ACL that a new file has inherited from its directory.
        for (var name : attributeNames(file)) {
            file.check(FileCalls.removexattr(file.path(), terminated(name)), "remove an attribute of");
        }
        // ACLs come last, because they can remove the permission to set the others.
        for (var attribute : new TreeMap<>(attributes).descendingMap().entrySet()) {
            if (isCopied(attribute.getKey())) {
                var value = attribute.getValue();
                file.check(
                        FileCalls.setxattr(
                                file.path(), terminated(attribute.getKey()), terminated(value), value.length(), 0),
                        "set an attribute of");
            }
        }
    }
}
