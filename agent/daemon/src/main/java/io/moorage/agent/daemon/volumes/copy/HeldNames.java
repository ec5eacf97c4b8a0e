package io.moorage.agent.daemon.volumes.copy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** The names that a pass keeps in memory: those in its open directories, and the first path of each file with several links. */
final class HeldNames implements AutoCloseable {
    /** The bytes that all passes together may use. */
    static final Semaphore HEAP =
            new Semaphore((int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 4));

    private static final int NAME_OVERHEAD_BYTES = 56;
    private static final int LINK_OVERHEAD_BYTES = 128;

    private final Map<FileStatus.Inode, String> firstPaths = new HashMap<>();
    private final Semaphore freeBytes;
    private int heldBytes;

    HeldNames(Semaphore freeBytes) {
        this.freeBytes = freeBytes;
    }

    /** Returns the sorted, distinct names in a directory, each of which should be released. */
    List<String> list(FileHandle directory) throws IOException {
        var names = new ArrayList<String>();
        directory.list(name -> {
            reserve(directory, NAME_OVERHEAD_BYTES + name.length());
            names.add(name);
        });
        // A name that is created again during the listing can appear twice.
        return names.stream().sorted().distinct().toList();
    }

    void release(String name) {
        heldBytes -= NAME_OVERHEAD_BYTES + name.length();
        freeBytes.release(NAME_OVERHEAD_BYTES + name.length());
    }

    /** Returns the path under which the pass has already seen this file. */
    Optional<String> earlierPath(FileHandle file, FileStatus status) throws IOException {
        if (status.links() < 2 || status.type() == TreeEntry.FileType.DIRECTORY) {
            return Optional.empty();
        }
        var earlier = Optional.ofNullable(firstPaths.putIfAbsent(status.inode(), file.label()));
        if (earlier.isEmpty()) {
            reserve(file, LINK_OVERHEAD_BYTES + file.label().length());
        }
        return earlier;
    }

    private void reserve(FileHandle file, int bytes) throws IOException {
        if (!freeBytes.tryAcquire(bytes)) {
            throw file.failure("copy", "the agent lacks the memory for so many hard links or names in one directory");
        }
        heldBytes += bytes;
    }

    @Override
    public void close() {
        freeBytes.release(heldBytes);
    }
}
