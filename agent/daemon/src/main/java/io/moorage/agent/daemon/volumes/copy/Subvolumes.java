package io.moorage.agent.daemon.volumes.copy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/** The subvolume calls of btrfs (linux/btrfs.h), which need no btrfs-progs on the host. Each returns false on other file systems. */
final class Subvolumes {
    private static final long SNAP_CREATE = 0x50009401L;
    private static final long SUBVOL_CREATE = 0x5000940eL;
    private static final long SNAP_DESTROY = 0x5000940fL;
    private static final long GET_SUBVOL_ROOTREF = 0xd000943dL;
    private static final int ARGUMENT_BYTES = 4096;
    private static final int ROOTREF_COUNT = 4088;
    private static final long ROOT_INODE = 256;

    private Subvolumes() {}

    static boolean create(Path path) throws IOException {
        return call(SUBVOL_CREATE, path, 0);
    }

    static boolean delete(Path path) throws IOException {
        return call(SNAP_DESTROY, path, 0);
    }

    /** Returns whether this is a subvolume without others in it, which a snapshot would silently omit. */
    static boolean canSnapshot(Path path) throws IOException {
        try (var directory = FileHandle.directory(path)) {
            var nested = new byte[ARGUMENT_BYTES];
            return FileStatus.of(directory).inode().number() == ROOT_INODE
                    && FileCalls.ioctl(directory.descriptor(), GET_SUBVOL_ROOTREF, nested) == 0
                    && nested[ROOTREF_COUNT] == 0;
        }
    }

    static boolean snapshot(Path source, Path target) throws IOException {
        try (var directory = FileHandle.directory(source)) {
            return canSnapshot(source) && call(SNAP_CREATE, target, directory.descriptor());
        }
    }

    private static boolean call(long request, Path path, long source) throws IOException {
        try (var parent = FileHandle.parentOf(path)) {
            var argument = new byte[ARGUMENT_BYTES];
            ByteBuffer.wrap(argument)
                    .order(ByteOrder.nativeOrder())
                    .putLong(source)
                    .put(FileCalls.terminated(FileHandle.nameOf(path.getFileName())));
            return FileCalls.ioctl(parent.descriptor(), request, argument) == 0;
        }
    }
}
