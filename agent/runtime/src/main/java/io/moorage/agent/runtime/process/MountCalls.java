package io.moorage.agent.runtime.process;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The system calls that change the mounts of the calling thread; see mount(2). For 64-bit Linux. */
final class MountCalls {
    private static final int CLONE_NEWNS = 0x20000;
    private static final long READ_ONLY = 1;
    private static final long NO_SUID_DEV_EXEC = 2 | 4 | 8;
    private static final long REMOUNT = 32;
    private static final long BIND = 0x1000;
    private static final long MOVE = 0x2000;
    private static final long RECURSIVE = 0x4000;
    private static final long SLAVE = 0x80000;
    private static final int STATVFS_WORDS = 32;
    private static final int STATVFS_FLAGS = 9;

    static {
        Native.register(MountCalls.class, NativeLibrary.getProcess());
    }

    private MountCalls() {}

    /** Moves this thread into a new mount namespace, which receives the host's mounts and passes none back. */
    static void leaveHost() throws IOException {
        check(unshare(CLONE_NEWNS));
        check(mount(null, "/", null, SLAVE | RECURSIVE, null));
    }

    static void bind(Path source, Path target, boolean recursive) throws IOException {
        check(mount(source.toString(), target.toString(), null, BIND | (recursive ? RECURSIVE : 0), null));
    }

    static void tmpfs(Path target, String options) throws IOException {
        check(mount("moorage", target.toString(), "tmpfs", 0, options));
    }

    static void proc(Path target, String options) throws IOException {
        check(mount("proc", target.toString(), "proc", NO_SUID_DEV_EXEC, options));
    }

    static void move(Path source, Path target) throws IOException {
        check(mount(source.toString(), target.toString(), null, MOVE, null));
    }

    /** Makes one mount read-only, and keeps its other restrictions. */
    static void protectMount(Path mount) throws IOException {
        var status = new long[STATVFS_WORDS];
        check(statvfs(mount.toString(), status));
        long kept = status[STATVFS_FLAGS] & NO_SUID_DEV_EXEC;
        check(mount(null, mount.toString(), null, REMOUNT | BIND | READ_ONLY | kept, null));
    }

    private static void check(int result) throws IOException {
        if (result < 0) {
            throw new IOException(strerror(Native.getLastError()));
        }
    }

    private static native int unshare(int flags);

    private static native int mount(
            @Nullable String source, String target, @Nullable String type, long flags, @Nullable String options);

    private static native int statvfs(String path, long[] status);

    private static native String strerror(int error);
}
