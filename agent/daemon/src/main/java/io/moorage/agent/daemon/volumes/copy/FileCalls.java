package io.moorage.agent.daemon.volumes.copy;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The C library's file calls on 64-bit Linux. Names are Latin-1 strings with one character for each byte. */
final class FileCalls {
    static final int EPERM = 1;
    static final int ENOENT = 2;
    static final int ENXIO = 6;
    static final int EEXIST = 17;
    static final int EISDIR = 21;
    static final int ENODATA = 61;
    static final int EOPNOTSUPP = 95;

    static final int AT_FDCWD = -100;
    static final int AT_REMOVEDIR = 0x200;
    static final int AT_EMPTY_PATH = 0x1000;

    // Older C libraries have no functions for these two.
    static final long SYS_STATX = Platform.isIntel() ? 332 : 291;
    static final long SYS_GETDENTS = Platform.isIntel() ? 217 : 61;

    static {
        Native.register(FileCalls.class, NativeLibrary.getProcess());
    }

    private FileCalls() {}

    static native int openat(int directory, byte[] name, int flags, int mode);

    static native int close(int file);

    static native long syscall(long statx, long directory, byte[] name, long flags, long mask, byte[] result);

    static native long syscall(long getdents, long directory, byte[] result, long length);

    static native long pread(int file, Pointer target, long length, long offset);

    static native long pwrite(int file, ByteBuffer source, long length, long offset);

    static native long lseek(int file, long offset, int whence);

    static native int ftruncate(int file, long size);

    static native int fallocate(int file, int mode, long offset, long length);

    static native int syncfs(int file);

    static native int ioctl(int file, long request, long argument);

    static native int ioctl(int file, long request, byte[] argument);

    static native int mkdirat(int directory, byte[] name, int mode);

    static native int mkfifoat(int directory, byte[] name, int mode);

    static native int symlinkat(byte[] target, int directory, byte[] name);

    static native long readlinkat(int directory, byte[] name, byte[] result, long length);

    static native int linkat(int fromDirectory, byte[] from, int toDirectory, byte[] to, int flags);

    static native int renameat(int fromDirectory, byte[] from, int toDirectory, byte[] to);

    static native int unlinkat(int directory, byte[] name, int flags);

    static native int fchownat(int directory, byte[] name, int user, int group, int flags);

    static native int chmod(byte[] path, int mode);

    static native int utimensat(int directory, byte[] name, long[] times, int flags);

    static native long listxattr(byte[] path, byte[] result, long length);

    static native long getxattr(byte[] path, byte[] name, byte[] result, long length);

    static native int setxattr(byte[] path, byte[] name, byte[] value, long length, int flags);

    static native int removexattr(byte[] path, byte[] name);

    static native String strerror(int error);

    /** Returns the C string of a name. */
    static byte[] terminated(String name) {
        return Arrays.copyOf(name.getBytes(StandardCharsets.ISO_8859_1), name.length() + 1);
    }

    static String text(byte[] bytes, long length) {
        return new String(bytes, 0, (int) length, StandardCharsets.ISO_8859_1);
    }

    static boolean failedWith(long result, int error) {
        return result < 0 && Native.getLastError() == error;
    }

    /** Returns the result of the latest call, unless that failed. */
    static long check(long result, String action, String name) throws IOException {
        if (result < 0) {
            throw failure(action, name, strerror(Native.getLastError()));
        }
        return result;
    }

    static IOException failure(String action, String name, String cause) {
        var printable = new String(name.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                .replaceAll("\\p{C}", "?");
        return new IOException("cannot %s '%s': %s".formatted(action, printable, cause));
    }

    /** Native calls ignore interrupts, so each loop over them calls this. */
    static void checkInterrupt() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw interrupted();
        }
    }

    static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("the copy was cancelled");
    }
}
