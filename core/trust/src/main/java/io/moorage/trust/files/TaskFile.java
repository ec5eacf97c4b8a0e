package io.moorage.trust.files;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An open regular file whose name a task controls. The agent opens all such files here.
 *
 * <p>Opening a named pipe blocks, opening a device has effects, and a task can put either in a file's place after any
 * check of its name. So the name is first bound to a descriptor that opens nothing ({@code O_PATH} in open(2)), and that
 * very file is then checked and opened. No symbolic link is followed.
 */
public final class TaskFile implements AutoCloseable {
    public static final Opener OPENER = new Opener((function, arguments) ->
            NativeLibrary.getProcess().getFunction(function).invokeInt(arguments));

    private static final int O_RDWR = 2;
    private static final int O_NONBLOCK = 0x800;
    private static final int O_CLOEXEC = 0x80000;
    private static final int O_PATH = 0x200000;
    private static final int O_NOFOLLOW = System.getProperty("os.arch").matches("(aarch|arm|ppc).*") ? 0x8000 : 0x20000;
    private static final int ENOENT = 2;
    private static final int EACCES = 13;
    private static final int TYPE_MASK = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int REGULAR = 0100000;
    private static final int LINK = 0120000;

    private final NativeCall libc;
    private final int descriptor;

    private TaskFile(NativeCall libc, int descriptor) {
        this.libc = libc;
        this.descriptor = descriptor;
    }

    /** The name is that of a directory, a symbolic link, a pipe, a device or a socket. */
    public static final class NotRegularException extends IOException {
        private static final long serialVersionUID = 1;

        private final boolean directory;

        NotRegularException(String name, boolean directory) {
            super("'%s' is not a regular file".formatted(name));
            this.directory = directory;
        }

        public boolean isDirectory() {
            return directory;
        }
    }

    /** Calls a function of the C library. */
    @FunctionalInterface
    public interface NativeCall {
        int invoke(String function, Object... arguments);
    }

    /** Opens files through native calls. */
    public record Opener(NativeCall libc) {
        /**
         * Opens the file at the end of the steps, or the root itself if there are none.
         *
         * @param root a path whose parents are trusted
         * @param steps single names, and never {@code ..}
         */
        public TaskFile open(Path root, List<String> steps, boolean write) throws IOException {
            var name = String.valueOf(root.getFileName());
            var handle = openName(root.toString(), name, O_PATH | O_NOFOLLOW);
            try {
                for (var step : steps) {
                    int type = handle.type();
                    if (type != DIRECTORY) {
                        throw type == LINK
                                ? new FileSystemException(name, null, "symbolic links are not followed")
                                : new NotDirectoryException(name);
                    }
                    var parent = handle;
                    name = step;
                    handle = openName(parent.path() + "/" + step, name, O_PATH | O_NOFOLLOW);
                    parent.close();
                }
                int type = handle.type();
                if (type != REGULAR) {
                    throw new NotRegularException(name, type == DIRECTORY);
                }
                // Without O_NONBLOCK, a lease (see fcntl(2)) would delay this. While it is open, no conflicting one is
                // granted.
                return openName(handle.path().toString(), name, (write ? O_RDWR : 0) | O_NONBLOCK);
            } finally {
                handle.close();
            }
        }

        /** Returns a channel for reading the file that {@link #open} finds. */
        public FileChannel read(Path root, List<String> steps) throws IOException {
            try (var file = open(root, steps, false)) {
                return FileChannel.open(file.path());
            }
        }

        /** Returns a channel for writing a file that exists. */
        public FileChannel write(Path file, OpenOption... options) throws IOException {
            try (var open = open(file, List.of(), true)) {
                return FileChannel.open(open.path(), options);
            }
        }

        private TaskFile openName(String path, String name, int flags) throws IOException {
            try {
                int opened = libc.invoke("open", path, flags | O_CLOEXEC);
                if (opened >= 0) {
                    return new TaskFile(libc, opened);
                }
            } catch (LinkageError e) {
                throw new IOException("cannot load the native file calls: " + e.getMessage(), e);
            }
            int error = Native.getLastError();
            throw switch (error) {
                case ENOENT -> new NoSuchFileException(name);
                case EACCES -> new AccessDeniedException(name);
                default -> new FileSystemException(name, null, "open(2) failed with error " + error);
            };
        }
    }

    /** Returns the entries of a directory. The JDK would wait if it were a pipe, but not for the name {@code DIRECTORY/.}. */
    public static List<Path> list(Path directory) throws IOException {
        var found = new ArrayList<Path>();
        try (var entries = Files.newDirectoryStream(directory.resolve("."))) {
            entries.forEach(entry -> found.add(directory.resolve(entry.getFileName())));
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return found;
    }

    /** Returns whether a directory has no entries. Like {@link #list}, it does not wait for a pipe. */
    public static boolean isEmptyDirectory(Path directory) throws IOException {
        try (var entries = Files.list(directory.resolve("."))) {
            return entries.findAny().isEmpty();
        }
    }

    public int descriptor() {
        return descriptor;
    }

    /** Returns a path to this very file, even if its name now refers to another. */
    public Path path() {
        return Path.of("/proc/self/fd/" + descriptor);
    }

    private int type() throws IOException {
        return (int) Files.getAttribute(path(), "unix:mode") & TYPE_MASK;
    }

    @Override
    public void close() {
        libc.invoke("close", descriptor);
    }
}
