package io.moorage.endpoints;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributeView;
import java.util.Arrays;
import java.util.List;

/**
 * Reaches what lies below a folder in which others write as they like, so no symbolic link is followed: each step is opened relative to
 * the one before (openat with O_NOFOLLOW), which no exchange of a folder for a link can lead astray.
 */
public final class FileSteps {
    public static final int DEPTH_MAX = 64;

    private FileSteps() {}

    /** What is done where the steps lead. */
    public interface Visit<T> {
        /**
         * Once, with the folder open.
         *
         * @param name of what was looked for in the folder; it may not be there
         */
        T at(SecureDirectoryStream<Path> folder, Path name) throws IOException;
    }

    /**
     * The names between the slashes, without empty ones and dots.
     *
     * @throws NoSuchFileException if the path could lead out, has a name that none can have here, or is too deep
     */
    public static List<String> of(String path) throws NoSuchFileException {
        var steps = Arrays.stream(path.split("/", -1))
                .filter(step -> !step.isEmpty() && !step.equals("."))
                .toList();
        if (steps.contains("..") || steps.size() > DEPTH_MAX || !steps.stream().allMatch(FileSteps::canBeAName)) {
            throw new NoSuchFileException(path);
        }
        return steps;
    }

    /** No name has a NUL, and none what the host's encoding lacks. */
    private static boolean canBeAName(String step) {
        try {
            return Path.of(step).getNameCount() == 1;
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /**
     * Goes to the last step, or to the root itself where there is none.
     *
     * @param root whose parents may be trusted
     */
    public static <T> T reach(Path root, List<String> steps, Visit<T> visit) throws IOException {
        var parent = root.toAbsolutePath().getParent();
        if (parent == null) {
            throw new NoSuchFileException(root.toString());
        }
        try (var folder = secure(parent)) {
            return descend(folder, root.getFileName(), steps, visit);
        }
    }

    /**
     * Opens a subdirectory without following a link or waiting on a FIFO. The JDK opens it without {@code O_DIRECTORY},
     * so a FIFO would block until it has a writer. {@code NAME/.} fails for a FIFO, but follows a link that has just
     * replaced the directory, so the result is compared with the entry.
     */
    public static SecureDirectoryStream<Path> openDirectory(SecureDirectoryStream<Path> parent, Path name)
            throws IOException {
        var entry = parent.getFileAttributeView(name, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (entry.readAttributes().isSymbolicLink()) {
            throw new FileSystemException(name.toString(), null, "symbolic links are not followed");
        }
        var opened = parent.newDirectoryStream(name.resolve("."));
        try {
            var key = opened.getFileAttributeView(BasicFileAttributeView.class)
                    .readAttributes()
                    .fileKey();
            if (key == null || !key.equals(entry.readAttributes().fileKey())) {
                throw new NoSuchFileException(name.toString());
            }
            return opened;
        } catch (IOException | RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    private static SecureDirectoryStream<Path> secure(Path folder) throws IOException {
        var stream = Files.newDirectoryStream(folder.resolve("."));
        if (stream instanceof SecureDirectoryStream<Path> secure) {
            return secure;
        }
        stream.close();
        throw new IOException("this file system cannot open directories without following links");
    }

    private static <T> T descend(SecureDirectoryStream<Path> folder, Path name, List<String> rest, Visit<T> visit)
            throws IOException {
        if (rest.isEmpty()) {
            return visit.at(folder, name);
        }
        try (var next = openDirectory(folder, name)) {
            return descend(next, Path.of(rest.getFirst()), rest.subList(1, rest.size()), visit);
        }
    }
}
