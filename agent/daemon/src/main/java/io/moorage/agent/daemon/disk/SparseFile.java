package io.moorage.agent.daemon.disk;

import com.sun.jna.Function;
import com.sun.jna.LastErrorException;
import com.sun.jna.NativeLibrary;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** An open regular file, with the Linux calls for holes and preallocation that the JDK lacks. See fallocate(2) and lseek(2). */
public final class SparseFile implements AutoCloseable {
    private static final int KEEP_SIZE = 1;
    private static final int PUNCH_HOLE = 2;
    private static final int SEEK_DATA = 3;

    private final TaskFile file;

    private SparseFile(TaskFile file) {
        this.file = file;
    }

    /** Opens a file in a directory that a task may write to. */
    static SparseFile open(Path file, boolean write) throws IOException {
        var open = TaskFile.OPENER.open(file, List.of(), write);
        try {
            // A second hard link may be another user's file or part of a volume.
            if (write && !Files.getAttribute(open.path(), "unix:nlink").equals(1)) {
                throw new IOException("'%s' has a second hard link".formatted(file));
            }
            return new SparseFile(open);
        } catch (IOException e) {
            open.close();
            throw e;
        }
    }

    /** Opens a regular file that has no other name. A second hard link could be a file that the task's user may not read. */
    public static FileChannel openUnshared(Path file) throws IOException {
        try (var open = open(file, false)) {
            // One call reads both, so the name cannot be removed in between to lower the count.
            var named = Files.readAttributes(file, "unix:nlink,fileKey", LinkOption.NOFOLLOW_LINKS);
            if (!Map.of("nlink", 1, "fileKey", Files.getAttribute(open.path(), "fileKey"))
                    .equals(named)) {
                throw new IOException("the file has a second hard link");
            }
            return FileChannel.open(open.path());
        }
    }

    /** Allocates space past the end of a file without changing its size, so that appending succeeds on a full disk. */
    public static void reserve(Path file, long bytes) throws IOException {
        try (var open = open(file, true)) {
            call(Integer.class, "fallocate", open.file.descriptor(), KEEP_SIZE, open.size(), bytes);
        }
    }

    /** A path to this very file, even if its name now refers to another. */
    Path path() {
        return file.path();
    }

    long size() throws IOException {
        return Files.size(path());
    }

    /** The offset of the first byte that is not in a hole; 0 if there is none. */
    long firstData() {
        try {
            return call(Long.class, "lseek", file.descriptor(), 0L, SEEK_DATA);
        } catch (IOException noData) {
            return 0;
        }
    }

    /** Frees the space before an offset. The size and all later offsets stay the same. */
    void punchBefore(long offset) throws IOException {
        call(Integer.class, "fallocate", file.descriptor(), PUNCH_HOLE | KEEP_SIZE, 0L, offset);
    }

    @Override
    public void close() {
        file.close();
    }

    private static <T extends Number> T call(Class<T> type, String name, Object... arguments) throws IOException {
        try {
            var function = NativeLibrary.getProcess().getFunction(name, Function.THROW_LAST_ERROR);
            return type.cast(function.invoke(type, arguments));
        } catch (LastErrorException | LinkageError e) {
            throw new IOException("%s failed: %s".formatted(name, e.getMessage()), e);
        }
    }
}
