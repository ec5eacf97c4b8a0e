package io.moorage.agent.daemon.volumes.copy;

import io.moorage.agent.daemon.volumes.copy.TreeEntry.FileType;
import java.io.IOException;
import java.util.Optional;

/** One walk through a tree, which merges each sorted directory with the previous index and writes the next index. */
final class TreePass {
    private final TreeIndex previous;
    private final TreeIndex next;
    private final LazySink sink;
    private final FileDiffer files;
    private final HeldNames names = new HeldNames(HeldNames.HEAP);

    TreePass(TreeIndex previous, TreeIndex next, LazySink sink, FileDiffer files) {
        this.previous = previous;
        this.next = next;
        this.sink = sink;
        this.files = files;
    }

    void run(FileHandle root) throws IOException {
        try (names) {
            visit(root, FileStatus.of(root), "", previous.nextEntry(), 0);
        }
    }

    private void visit(FileHandle file, FileStatus status, String name, Optional<TreeEntry> old, int depth)
            throws IOException {
        var entry = describe(file, status, name);
        boolean known = old.isPresent() && canUpdate(old.get(), entry);
        if (!known) {
            remove(old);
        }
        next.add(entry);
        sink.begin(entry);
        if (!known || !old.equals(Optional.of(entry))) {
            sink.markChanged();
        }
        if (entry.type() == FileType.DIRECTORY) {
            visitChildren(file, status, known, depth + 1);
        } else if (entry.type() == FileType.FILE) {
            files.compare(file, entry.size(), known);
        }
        sink.end();
    }

    private TreeEntry describe(FileHandle file, FileStatus status, String name) throws IOException {
        var type = status.type();
        var metadata = FileMetadata.of(file, status);
        var firstName = names.earlierPath(file, status);
        if (firstName.isPresent()) {
            return new TreeEntry(FileType.HARD_LINK, name, 0, firstName.get(), metadata);
        }
        return new TreeEntry(
                type,
                name,
                type == FileType.FILE ? status.size() : 0,
                type == FileType.SYMBOLIC_LINK ? file.linkTarget() : "",
                metadata);
    }

    private static boolean canUpdate(TreeEntry old, TreeEntry entry) {
        return switch (entry.type()) {
            case DIRECTORY, FILE -> old.type() == entry.type();
            case SYMBOLIC_LINK, FIFO, OMITTED -> old.equals(entry);
            case HARD_LINK -> false; // The sink may have replaced the file of the first name.
        };
    }

    private void visitChildren(FileHandle directory, FileStatus status, boolean known, int depth) throws IOException {
        if (depth > TreeEntry.DEPTH_MAX) {
            throw new IOException("the volume has more than %d levels of directories".formatted(TreeEntry.DEPTH_MAX));
        }
        var children = names.list(directory);
        var old = known ? previous.nextEntry() : Optional.<TreeEntry>empty();
        for (var name : children) {
            for (; old.isPresent() && old.get().name().compareTo(name) < 0; old = previous.nextEntry()) {
                remove(old);
            }
            var same = old.filter(entry -> entry.name().equals(name));
            visitChild(directory, status, name, same, depth);
            if (same.isPresent()) {
                old = previous.nextEntry();
            }
        }
        for (; old.isPresent(); old = previous.nextEntry()) {
            remove(old);
        }
        children.forEach(names::release);
        next.endDirectory();
    }

    private void visitChild(FileHandle directory, FileStatus parent, String name, Optional<TreeEntry> old, int depth)
            throws IOException {
        FileCalls.checkInterrupt();
        var found = directory.find(name);
        if (found.isEmpty()) {
            remove(old);
            return;
        }
        try (var child = found.get()) {
            var status = FileStatus.of(child);
            if (status.isMountedIn(parent)) {
                throw child.failure("copy", "a file system is mounted there");
            }
            if (status.type() == FileType.OMITTED) {
                remove(old);
            } else {
                visit(child, status, name, old, depth);
            }
        }
    }

    private void remove(Optional<TreeEntry> old) throws IOException {
        if (old.isPresent()) {
            previous.skipContent(old.get());
            sink.remove(old.get().name());
        }
    }
}
