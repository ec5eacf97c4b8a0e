package io.moorage.agent.runtime.python;

import io.moorage.agent.runtime.HostUser;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Takes a tree from the user who wrote it. Root then owns it, and only the user's group can read it.
 *
 * <p>The user's other processes may still have its directories open. Each directory is therefore taken before its entries
 * are read, so that none of them can become a link meanwhile.
 */
final class ReadOnlyTree {
    static final int DEPTH_MAX = 128;

    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int FILE = 0100000;
    private static final int LINK = 0120000;

    private final Optional<HostUser> user;
    private final Set<Object> linked = new HashSet<>();
    private long bytes;

    private ReadOnlyTree(Optional<HostUser> user) {
        this.user = user;
    }

    /**
     * Returns the size of the files. Blocks.
     *
     * @param top a directory in one that only the agent can write to
     * @param user absent for the agent's own
     */
    static long seal(Path top, Optional<HostUser> user) throws IOException {
        if (!Files.isDirectory(top, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("the installation left no directory");
        }
        var tree = new ReadOnlyTree(user);
        try {
            tree.take(top, 0);
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return tree.bytes;
    }

    private void take(Path path, int depth) throws IOException {
        var unix = Files.readAttributes(path, "unix:mode,uid,nlink,size,fileKey", LinkOption.NOFOLLOW_LINKS);
        int mode = (int) Objects.requireNonNull(unix.get("mode"));
        int type = mode & TYPE;
        var key = Objects.requireNonNull(unix.get("fileKey"));
        if (type == LINK || (type == FILE && !Objects.equals(unix.get("nlink"), 1) && !linked.add(key))) {
            return;
        }
        if ((type != FILE && type != DIRECTORY)
                || depth > DEPTH_MAX
                || user.filter(one -> !Objects.equals(unix.get("uid"), one.uid()))
                        .isPresent()) {
            throw new IOException("'%s' is a special file, belongs to another user, or is more than %d levels deep"
                    .formatted(path.getFileName(), DEPTH_MAX));
        }
        if (user.isPresent()) {
            Files.setAttribute(path, "unix:uid", 0, LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(path, "unix:gid", user.get().gid(), LinkOption.NOFOLLOW_LINKS);
        }
        Files.setAttribute(path, "unix:mode", type == DIRECTORY || (mode & 0100) != 0 ? 0550 : 0440);
        bytes += (long) Objects.requireNonNull(unix.get("size"));
        if (type == DIRECTORY) {
            for (var entry : TaskFile.list(path)) {
                take(entry, depth + 1);
            }
        }
    }
}
