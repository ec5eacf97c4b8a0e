package io.moorage.agent.daemon.volumes.copy;

import static io.moorage.agent.daemon.volumes.copy.FileCalls.failedWith;
import static io.moorage.agent.daemon.volumes.copy.FileCalls.terminated;

import java.io.IOException;
import java.util.UUID;

/** Deletes a tree of any depth, including read-only directories, without following links or entering mounts. */
final class TreeRemoval {
    /** Deeper directories are first moved to the top. */
    private static final int DEPTH_MAX = 64;

    private final FileHandle top;
    private boolean movedUp;

    private TreeRemoval(FileHandle top) {
        this.top = top;
    }

    static void remove(FileHandle parent, String name) throws IOException {
        if (unlink(parent, name)) {
            return;
        }
        try (var top = enter(parent, name)) {
            var removal = new TreeRemoval(top);
            do {
                removal.movedUp = false;
                top.list(child -> removal.removeBelow(top, child, 1));
            } while (removal.movedUp);
        }
        removeDirectory(parent, name);
    }

    private void removeBelow(FileHandle parent, String name, int depth) throws IOException {
        if (unlink(parent, name)) {
            return;
        }
        try (var directory = enter(parent, name)) {
            if (depth == DEPTH_MAX) {
                directory.check(
                        FileCalls.renameat(
                                parent.descriptor(),
                                terminated(name),
                                top.descriptor(),
                                terminated(UUID.randomUUID().toString())),
                        "delete");
                movedUp = true;
                return;
            }
            directory.list(child -> removeBelow(directory, child, depth + 1));
        }
        removeDirectory(parent, name);
    }

    /** Returns false for a directory. */
    private static boolean unlink(FileHandle parent, String name) throws IOException {
        int result = FileCalls.unlinkat(parent.descriptor(), terminated(name), 0);
        if (failedWith(result, FileCalls.EISDIR)) {
            return false;
        }
        if (!failedWith(result, FileCalls.ENOENT)) {
            FileCalls.check(result, "delete", parent.labelOf(name));
        }
        return true;
    }

    private static FileHandle enter(FileHandle parent, String name) throws IOException {
        var directory = parent.child(name, TreeEntry.FileType.DIRECTORY);
        try {
            if (FileStatus.of(directory).isMountedIn(FileStatus.of(parent))) {
                throw directory.failure("delete", "a file system is mounted there");
            }
            FileCalls.chmod(directory.path(), 0700); // If this fails and was needed, the next step reports it.
            return directory;
        } catch (IOException e) {
            directory.close();
            throw e;
        }
    }

    private static void removeDirectory(FileHandle parent, String name) throws IOException {
        FileCalls.check(
                FileCalls.unlinkat(parent.descriptor(), terminated(name), FileCalls.AT_REMOVEDIR),
                "delete",
                parent.labelOf(name));
    }
}
