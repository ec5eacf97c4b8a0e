package io.moorage.agent.runtime.forwarder;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channel;

/** The Linux system calls that the JDK lacks. Each returns -1 after an error. */
final class Syscalls {
    static {
        Native.register(Syscalls.class, NativeLibrary.getProcess());
    }

    private static final short POLLRDHUP = 0x2000;
    private static final int IPPROTO_TCP = 6;
    private static final int TCP_INFO = 11;

    private Syscalls() {}

    static native long syscall(long number, long command, Pointer attributes, long size);

    static native int open(String path, int flags);

    static native int close(int fd);

    static native int setns(int fd, int type);

    /** Affects only the calling thread, and returns the previous ID. */
    static native int setfsuid(int uid);

    static native int setfsgid(int gid);

    static native int setrlimit(int resource, long[] limits);

    static native int socket(int domain, int type, int protocol);

    static native int setsockopt(int fd, int level, int option, int[] value, int length);

    static native int getsockopt(int fd, int level, int option, byte[] value, int[] length);

    static native long send(int fd, byte[] buffer, long length, int flags);

    static native long recv(int fd, byte[] buffer, long length, int flags);

    static native int poll(byte[] descriptors, long count, int timeoutMillis);

    static native String strerror(int error);

    /** Returns the result of a call, or throws its error. */
    static int checked(long result, String action) throws IOException {
        if (result < 0) {
            int error = Native.getLastError();
            throw new IOException("failed to " + action + " (" + strerror(error) + ")");
        }
        return (int) result;
    }

    /** Returns whether the peer of a socket has closed it or stopped sending, even if data is still unread. */
    static boolean peerHasEnded(Channel socket) throws IOException {
        var request = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
        return poll(request.putInt(descriptor(socket)).putShort(POLLRDHUP).array(), 1, 0) > 0;
    }

    /** Returns how often in a row a TCP socket has sent its data again, which is the third byte of {@code tcp_info}. */
    static int retransmissions(Channel socket) throws IOException {
        var info = new byte[3];
        checked(
                getsockopt(descriptor(socket), IPPROTO_TCP, TCP_INFO, info, new int[] {info.length}),
                "inspect a socket");
        return Byte.toUnsignedInt(info[2]);
    }

    /** Needs {@code --add-exports java.base/sun.nio.ch}. */
    static int descriptor(Channel channel) throws IOException {
        try {
            return (Integer)
                    Class.forName("sun.nio.ch.SelChImpl").getMethod("getFDVal").invoke(channel);
        } catch (ReflectiveOperationException e) {
            throw new IOException("this Java runtime hides the descriptors of sockets", e);
        }
    }
}
