package io.moorage.agent.daemon.disk;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import io.moorage.endpoints.Inodes;
import java.nio.file.Path;

/** The size and free space of a file system, and the reserve that the agent keeps free on it. */
public record DiskSpace(long totalBytes, long freeBytes, Inodes inodes) {
    /** About what the agent, its runtime and its isolators create for one task. */
    public static final int INODES_PER_LAUNCH = 10;

    private static final long BYTES_PER_LAUNCH = 64 << 10;
    private static final long RESERVE_BYTES_MAX = 1L << 30;
    private static final long RESERVE_INODES_MAX = 100_000;

    // The positions of f_files and f_favail in the struct of statvfs(3), in 64-bit words.
    private static final int TOTAL_INODES = 5;
    private static final int FREE_INODES = 7;
    private static final int STATVFS_WORDS = 32;

    /** Cheap enough to call for every launch. */
    public static DiskSpace read(Path directory) {
        var disk = directory.toFile();
        return new DiskSpace(disk.getTotalSpace(), disk.getUsableSpace(), inodes(directory));
    }

    private static Inodes inodes(Path directory) {
        try {
            if (Native.LONG_SIZE == Long.BYTES) {
                var words = new long[STATVFS_WORDS];
                var statvfs = NativeLibrary.getProcess().getFunction("statvfs");
                return statvfs.invokeInt(new Object[] {directory.toString(), words}) == 0
                        ? new Inodes(words[TOTAL_INODES], words[FREE_INODES])
                        : Inodes.UNLIMITED;
            }
            return Inodes.read(directory);
        } catch (LinkageError cannotUnpackJna) {
            return Inodes.read(directory);
        }
    }

    /** A tenth of the disk, at most 1 GiB. */
    public long reserveBytes() {
        return Math.min(totalBytes / 10, RESERVE_BYTES_MAX);
    }

    /** A tenth of the inodes, at most 100,000. */
    public long reserveInodes() {
        return Math.min(inodes.total() / 10, RESERVE_INODES_MAX);
    }

    /** The bytes that must be freed to restore the reserve; not positive if it is intact. */
    public long missingBytes() {
        return reserveBytes() - freeBytes;
    }

    /** The inodes that must be freed to restore the reserve; not positive if it is intact. */
    public long missingInodes() {
        return inodes.limited() ? reserveInodes() - inodes.free() : 0;
    }

    /** Returns whether the reserve is intact and has room for the files of this many more tasks. */
    public boolean hasRoomFor(int launches) {
        return missingBytes() <= 0 && (!inodes.limited() || missingInodes() + (long) launches * INODES_PER_LAUNCH <= 0);
    }

    /** Returns whether a single launch would probably fail. */
    public boolean exhausted() {
        return (totalBytes > 0 && freeBytes < BYTES_PER_LAUNCH)
                || (inodes.limited() && inodes.free() < INODES_PER_LAUNCH);
    }

    /** The used fraction of the bytes or of the inodes, whichever is larger. */
    public double usage() {
        return Math.max(totalBytes == 0 ? 0 : 1 - (double) freeBytes / totalBytes, inodes.usage());
    }
}
