package io.moorage.agent.keeper;

import com.sun.jna.Native;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** A file descriptor of this process. Thread-safe: a closed one is never used again, as its number may be reused. */
public final class Descriptor implements AutoCloseable {
    static final int O_RDWR = 2;
    static final int O_NOCTTY = 0x100;
    private static final int O_NONBLOCK = 0x800;
    private static final int O_CLOEXEC = 0x80000;
    private static final int O_PATH = 0x200000;
    private static final int F_SETFL = 4;
    private static final int EAGAIN = 11;
    private static final int POLLIN = 1;
    private static final int POLLOUT = 4;
    private static final long TIOCSWINSZ = 0x5414;
    private static final int WRITE_POLL_MILLIS = 100;

    private volatile int fd;

    private Descriptor(int fd) {
        this.fd = fd;
    }

    /** Opens a file, directory or namespace for reading. */
    public static Descriptor open(Path path) throws IOException {
        return open(path.toString(), 0);
    }

    /** Refers to a file of any type without opening its content. */
    public static Descriptor locate(Path path) throws IOException {
        return open(path.toString(), O_PATH);
    }

    static Descriptor open(String path, int flags) throws IOException {
        return new Descriptor(checked(Libc.open(path, flags | O_CLOEXEC), "open '" + path + "'"));
    }

    /** Returns the read end and the write end of a new pipe. */
    static List<Descriptor> pipe() throws IOException {
        var ends = new int[2];
        checked(Libc.pipe2(ends, O_CLOEXEC), "create a pipe");
        return List.of(new Descriptor(ends[0]), new Descriptor(ends[1]));
    }

    /** Returns a path by which child processes can open the same object. */
    public Path path() {
        return Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + fd);
    }

    int number() {
        return fd;
    }

    void setNonBlocking() {
        Libc.fcntl(fd, F_SETFL, O_NONBLOCK);
    }

    /** Unlocks the terminal of this pseudoterminal master and returns its path. */
    String unlockTerminal() throws IOException {
        checked(Libc.unlockpt(fd), "unlock a terminal");
        var name = new byte[64];
        checked(-Libc.ptsname_r(fd, name, name.length), "find a terminal");
        return Native.toString(name);
    }

    synchronized void resize(int rows, int columns) {
        Libc.ioctl(fd, TIOCSWINSZ, new short[] {(short) rows, (short) columns, 0, 0});
    }

    /** Returns the number of bytes read: 0 if none are available, -1 at the end. */
    synchronized int read(byte[] buffer) {
        int count = (int) Libc.read(fd, buffer, buffer.length);
        return count == 0 ? -1 : transferred(count);
    }

    /** Blocks until everything is written or either end is closed. */
    void write(byte[] bytes) {
        var rest = bytes;
        while (rest.length > 0) {
            int count = writeSome(rest);
            if (count < 0) {
                return;
            }
            if (count == 0) {
                poll(List.of(this), POLLOUT, WRITE_POLL_MILLIS);
            }
            rest = Arrays.copyOfRange(rest, count, rest.length);
        }
    }

    private synchronized int writeSome(byte[] bytes) {
        return transferred((int) Libc.write(fd, bytes, bytes.length));
    }

    private static int transferred(int result) {
        return result < 0 && Native.getLastError() == EAGAIN ? 0 : result;
    }

    static void awaitReadable(Collection<Descriptor> any, int millis) {
        poll(any, POLLIN, millis);
    }

    private static void poll(Collection<Descriptor> any, int events, int millis) {
        var entries = ByteBuffer.allocate(8 * any.size()).order(java.nio.ByteOrder.nativeOrder());
        any.forEach(each -> entries.putInt(each.fd).putShort((short) events).putShort((short) 0));
        Libc.poll(entries.array(), any.size(), millis);
    }

    private static int checked(int result, String action) throws IOException {
        if (result < 0) {
            throw new IOException("cannot " + action + ": " + Libc.describe(Native.getLastError()));
        }
        return result;
    }

    @Override
    public synchronized void close() {
        if (fd >= 0) {
            Libc.close(fd);
            fd = -1;
        }
    }
}
