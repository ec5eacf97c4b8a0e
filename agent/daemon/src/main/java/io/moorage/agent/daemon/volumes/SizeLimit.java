package io.moorage.agent.daemon.volumes;

import com.sun.jna.NativeLibrary;
import com.sun.jna.NativeLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Limits a btrfs subvolume with its quota group. The calls are those of {@code linux/btrfs.h}, so no program is needed. */
final class SizeLimit {
    private static final long SUBVOLUME_INODE = 256;
    private static final long QUOTA_CTL = 0xC0109428L;
    private static final long QGROUP_LIMIT = 0x8030942BL;
    private static final long ENABLE = 1;
    private static final long MAX_REFERENCED = 1;
    private static final int O_CLOEXEC = 0x80000;

    private SizeLimit() {}

    /** Returns whether the limit is in force. Turns quotas on for the file system if they are off. */
    static boolean apply(Path directory, long bytes) {
        try {
            // On a plain directory, the call would limit the subvolume around it. Other file systems reject it.
            if (!Files.getAttribute(directory, "unix:ino").equals(SUBVOLUME_INODE)) {
                return false;
            }
            int descriptor = call("open", directory.toString(), O_CLOEXEC);
            try {
                return limit(descriptor, bytes)
                        || (ioctl(descriptor, QUOTA_CTL, ENABLE, 0) && limit(descriptor, bytes));
            } finally {
                call("close", descriptor);
            }
        } catch (IOException | LinkageError unavailable) {
            return false;
        }
    }

    private static boolean limit(int descriptor, long bytes) {
        return ioctl(descriptor, QGROUP_LIMIT, 0, MAX_REFERENCED, bytes, 0, 0, 0);
    }

    private static boolean ioctl(int descriptor, long request, long... structure) {
        return call("ioctl", descriptor, new NativeLong(request, true), structure) == 0;
    }

    private static int call(String function, Object... arguments) {
        return NativeLibrary.getProcess().getFunction(function).invokeInt(arguments);
    }
}
