package io.moorage.agent.daemon.volumes.copy;

import static io.moorage.agent.daemon.volumes.copy.FileCalls.failedWith;
import static io.moorage.agent.daemon.volumes.copy.FileCalls.terminated;

import com.sun.jna.Platform;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file descriptor. Children are opened by a single name and without following links, so no change to the tree leads outside it.
 *
 * @param label the path within the tree at the time of opening
 */
record FileHandle(int descriptor, String label) implements AutoCloseable {
    private static final int O_WRONLY = 1;
    private static final int O_CREAT = 0x40;
    private static final int O_EXCL = 0x80;
    private static final int O_NONBLOCK = 0x800;
    private static final int O_DIRECTORY = Platform.isARM() ? 0x4000 : 0x10000;
    private static final int O_NOFOLLOW = Platform.isARM() ? 0x8000 : 0x20000;
    private static final int O_NOATIME = 0x40000;
    private static final int O_CLOEXEC = 0x80000;
    private static final int O_PATH = 0x200000;
    private static final long FICLONE = 0x40049409L;
    private static final int PATH_BYTES_MAX = 4096;
    private static final int LISTING_BYTES = 8192;
    private static final int DIRENT_LENGTH = 16;
    private static final int DIRENT_NAME = 19;

    /** Receives the names in a directory. */
    interface NameVisitor {
        void visit(String name) throws IOException;
    }

    /** Opens a directory whose path only the agent can change. */
    static FileHandle directory(Path path) throws IOException {
        try {
            int opened = FileCalls.openat(FileCalls.AT_FDCWD, terminated(nameOf(path)), O_DIRECTORY | O_CLOEXEC, 0);
            FileCalls.check(opened, "open", nameOf(path));
            return new FileHandle(opened, ".");
        } catch (LinkageError e) {
            throw new IOException("cannot load the native file calls: " + e.getMessage(), e);
        }
    }

    static FileHandle parentOf(Path path) throws IOException {
        return directory(path.resolveSibling("."));
    }

    static String nameOf(Path path) {
        return new String(path.toString().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** Returns a reference to a child that cannot read or write, so that taking it has no effect on a device or a FIFO. */
    Optional<FileHandle> find(String name) throws IOException {
        int opened = FileCalls.openat(descriptor, terminated(name), O_PATH | O_NOFOLLOW | O_CLOEXEC, 0);
        return failedWith(opened, FileCalls.ENOENT) ? Optional.empty() : Optional.of(opened(opened, labelOf(name)));
    }

    /** Like {@link #find}, for a child that must exist with this type. */
    FileHandle child(String name, TreeEntry.FileType type) throws IOException {
        var child = find(name).orElseThrow(() -> FileCalls.failure("open", labelOf(name), "it is missing"));
        try {
            if (FileStatus.of(child).type() != type) {
                throw child.failure("open", "its type has changed");
            }
            return child;
        } catch (IOException e) {
            child.close();
            throw e;
        }
    }

    /** Opens a regular file for writing, and creates it if it is missing. */
    FileHandle openForWriting(String name) throws IOException {
        int created = FileCalls.openat(descriptor, terminated(name), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        if (!failedWith(created, FileCalls.EEXIST)) {
            return opened(created, labelOf(name));
        }
        try (var existing = child(name, TreeEntry.FileType.FILE)) {
            existing.setMode(0600);
            return opened(existing.reopen(O_WRONLY), existing.label);
        }
    }

    /** Opens this file, which the caller has found to be a regular file or a directory. */
    FileHandle openForReading() throws IOException {
        int opened = reopen(O_NOATIME);
        return opened(failedWith(opened, FileCalls.EPERM) ? reopen(0) : opened, label);
    }

    private int reopen(int flags) {
        return FileCalls.openat(FileCalls.AT_FDCWD, path(), flags | O_NONBLOCK | O_CLOEXEC, 0);
    }

    private static FileHandle opened(int result, String label) throws IOException {
        FileCalls.check(result, "open", label);
        return new FileHandle(result, label);
    }

    /** Returns a path to this very file, even if it is a symbolic link or has been renamed. */
    byte[] path() {
        return terminated("/proc/self/fd/" + descriptor);
    }

    String labelOf(String name) {
        return label.equals(".") ? name : label + "/" + name;
    }

    void list(NameVisitor visitor) throws IOException {
        var bytes = new byte[LISTING_BYTES];
        var fields = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
        try (var open = openForReading()) {
            while (true) {
                FileCalls.checkInterrupt();
                long length = FileCalls.syscall(FileCalls.SYS_GETDENTS, open.descriptor, bytes, bytes.length);
                if (failedWith(length, FileCalls.ENOENT) || check(length, "list") == 0) {
                    return;
                }
                for (int at = 0; at < length; at += fields.getShort(at + DIRENT_LENGTH)) {
                    var name = nameAt(bytes, at + DIRENT_NAME);
                    if (!name.equals(".") && !name.equals("..")) {
                        visitor.visit(name);
                    }
                }
            }
        }
    }

    private static String nameAt(byte[] bytes, int start) {
        int end = start;
        while (bytes[end] != 0) {
            end++;
        }
        return new String(bytes, start, end - start, StandardCharsets.ISO_8859_1);
    }

    String linkTarget() throws IOException {
        var target = new byte[PATH_BYTES_MAX];
        return FileCalls.text(
                target, check(FileCalls.readlinkat(descriptor, terminated(""), target, target.length), "read"));
    }

    void setMode(int mode) throws IOException {
        check(FileCalls.chmod(path(), mode), "set the mode of");
    }

    void resize(long size) throws IOException {
        check(FileCalls.ftruncate(descriptor, size), "resize");
    }

    void write(long offset, ByteBuffer data) throws IOException {
        for (int done = 0; done < data.remaining(); ) {
            var rest = data.slice(data.position() + done, data.remaining() - done);
            done += (int) check(FileCalls.pwrite(descriptor, rest, rest.remaining(), offset + done), "write");
        }
    }

    /** Makes this file share the data of another, and returns whether the file system could. */
    boolean cloneFrom(FileHandle source) {
        return FileCalls.ioctl(descriptor, FICLONE, source.descriptor) == 0;
    }

    /** Flushes the whole file system, and reports its write errors since this handle was opened. */
    void syncFileSystem() throws IOException {
        check(FileCalls.syncfs(descriptor), "flush");
    }

    long check(long result, String action) throws IOException {
        return FileCalls.check(result, action, label);
    }

    IOException failure(String action, String cause) {
        return FileCalls.failure(action, label, cause);
    }

    @Override
    public void close() {
        FileCalls.close(descriptor);
    }
}
