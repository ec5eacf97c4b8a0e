package io.moorage.agent.daemon.volumes.copy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The result of statx(2), which has the same layout on every architecture. */
final class FileStatus {
    private static final int BASIC_STATS = 0x7ff;
    private static final long MOUNT_ROOT = 0x2000;

    private final ByteBuffer fields;

    /** Identifies a file on this host. */
    record Inode(long device, long number) {}

    private FileStatus(ByteBuffer fields) {
        this.fields = fields;
    }

    static FileStatus of(FileHandle file) throws IOException {
        var result = new byte[256];
        file.check(
                FileCalls.syscall(
                        FileCalls.SYS_STATX,
                        file.descriptor(),
                        FileCalls.terminated(""),
                        FileCalls.AT_EMPTY_PATH,
                        BASIC_STATS,
                        result),
                "inspect");
        return new FileStatus(ByteBuffer.wrap(result).order(ByteOrder.nativeOrder()));
    }

    int links() {
        return fields.getInt(16);
    }

    int user() {
        return fields.getInt(20);
    }

    int group() {
        return fields.getInt(24);
    }

    int mode() {
        return fields.getShort(28) & 07777;
    }

    TreeEntry.FileType type() {
        return switch (fields.getShort(28) & 0170000) {
            case 0040000 -> TreeEntry.FileType.DIRECTORY;
            case 0100000 -> TreeEntry.FileType.FILE;
            case 0120000 -> TreeEntry.FileType.SYMBOLIC_LINK;
            case 0010000 -> TreeEntry.FileType.FIFO;
            default -> TreeEntry.FileType.OMITTED;
        };
    }

    Inode inode() {
        return new Inode(fields.getLong(136), fields.getLong(32));
    }

    long size() {
        return fields.getLong(40);
    }

    FileMetadata.Time accessed() {
        return new FileMetadata.Time(fields.getLong(64), fields.getInt(72));
    }

    FileMetadata.Time modified() {
        return new FileMetadata.Time(fields.getLong(112), fields.getInt(120));
    }

    /** Returns whether this is a mount point. Linux before 5.8 shows only that the device differs. */
    boolean isMountedIn(FileStatus parent) {
        boolean reported = (fields.getLong(56) & MOUNT_ROOT) != 0;
        return reported
                ? (fields.getLong(8) & MOUNT_ROOT) != 0
                : type() == TreeEntry.FileType.DIRECTORY
                        && inode().device() != parent.inode().device();
    }
}
