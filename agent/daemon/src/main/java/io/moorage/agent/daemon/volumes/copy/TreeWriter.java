package io.moorage.agent.daemon.volumes.copy;

import static io.moorage.agent.daemon.volumes.copy.FileCalls.failedWith;
import static io.moorage.agent.daemon.volumes.copy.FileCalls.terminated;

import io.moorage.agent.daemon.disk.DiskSpace;
import io.moorage.agent.daemon.volumes.copy.TreeEntry.FileType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;

/** Applies changes to a directory. No sequence of calls writes outside that directory or creates a device. */
final class TreeWriter implements TreeSink, AutoCloseable {
    private static final int PUNCH_HOLE_KEEP_SIZE = 3;
    private static final int SPACE_CHECK_BYTES = 4 << 20;

    private final Path path;
    private final FileHandle root;
    private final ArrayDeque<Begun> begun = new ArrayDeque<>();
    private long uncheckedBytes;

    private record Begun(TreeEntry entry, FileHandle file) {}

    TreeWriter(Path path) throws IOException {
        this.path = path;
        root = FileHandle.directory(path);
    }

    void requireEmpty() throws IOException {
        root.list(name -> {
            throw new IOException("the directory '%s' is not empty".formatted(path));
        });
    }

    @Override
    public void begin(TreeEntry entry) throws IOException {
        if (begun.size() > TreeEntry.DEPTH_MAX || (begun.isEmpty() && entry.type() != FileType.DIRECTORY)) {
            throw outOfOrder();
        }
        account(FileChunk.PAGE_BYTES);
        var file = begun.isEmpty()
                ? root.child(".", FileType.DIRECTORY)
                : create(current(FileType.DIRECTORY).file(), entry);
        begun.push(new Begun(entry, file));
        if (entry.type() == FileType.DIRECTORY) {
            file.setMode(0700); // An agent that is not root needs this for read-only directories.
        } else if (entry.type() == FileType.FILE) {
            file.resize(entry.size());
        }
    }

    private FileHandle create(FileHandle parent, TreeEntry entry) throws IOException {
        var name = valid(entry.name());
        var label = parent.labelOf(name);
        switch (entry.type()) {
            case FILE -> {
                return parent.openForWriting(name);
            }
            case HARD_LINK -> {
                link(entry.target(), parent, name);
                return parent.find(name).orElseThrow(TreeWriter::outOfOrder);
            }
            case DIRECTORY -> {
                int result = FileCalls.mkdirat(parent.descriptor(), terminated(name), 0700);
                if (!failedWith(result, FileCalls.EEXIST)) {
                    FileCalls.check(result, "create", label);
                }
            }
            case SYMBOLIC_LINK ->
                FileCalls.check(
                        FileCalls.symlinkat(terminated(entry.target()), parent.descriptor(), terminated(name)),
                        "create",
                        label);
            case FIFO ->
                FileCalls.check(FileCalls.mkfifoat(parent.descriptor(), terminated(name), 0600), "create", label);
            case OMITTED -> throw FileCalls.failure("create", label, "devices and sockets are not copied");
        }
        return parent.child(name, entry.type());
    }

    private void link(String existing, FileHandle parent, String name) throws IOException {
        var steps = List.of(existing.split("/", -1));
        var directory = root.child(".", FileType.DIRECTORY);
        try {
            for (var step : steps.subList(0, steps.size() - 1)) {
                var inner = directory.child(valid(step), FileType.DIRECTORY);
                directory.close();
                directory = inner;
            }
            FileCalls.check(
                    FileCalls.linkat(
                            directory.descriptor(),
                            terminated(valid(steps.getLast())),
                            parent.descriptor(),
                            terminated(name),
                            0),
                    "link",
                    parent.labelOf(name));
        } finally {
            directory.close();
        }
    }

    @Override
    public void end() throws IOException {
        var ended = begun.poll();
        if (ended == null) {
            throw outOfOrder();
        }
        try (var file = ended.file()) {
            if (ended.entry().type() != FileType.HARD_LINK) {
                ended.entry().metadata().applyTo(file, ended.entry().type());
            }
        }
    }

    @Override
    public void remove(String name) throws IOException {
        TreeRemoval.remove(current(FileType.DIRECTORY).file(), valid(name));
    }

    @Override
    public void write(long offset, ByteBuffer data) throws IOException {
        account(data.remaining());
        current(FileType.FILE).file().write(offset, data);
    }

    @Override
    public void punch(long offset, int length) throws IOException {
        var file = current(FileType.FILE).file();
        int result = FileCalls.fallocate(file.descriptor(), PUNCH_HOLE_KEEP_SIZE, offset, length);
        if (failedWith(result, FileCalls.EOPNOTSUPP)) {
            write(offset, ByteBuffer.allocate(length));
        } else {
            file.check(result, "write");
        }
    }

    /** Implements {@link TreeDiffer.Cloner} with a reflink. */
    boolean cloneFrom(FileHandle source) throws IOException {
        var target = current(FileType.FILE);
        target.file().resize(0);
        if (target.file().cloneFrom(source)) {
            return true;
        }
        target.file().resize(0);
        target.file().resize(target.entry().size());
        return false;
    }

    /** Makes a complete pass durable. */
    void sync() throws IOException {
        if (!begun.isEmpty()) {
            throw outOfOrder();
        }
        root.syncFileSystem();
    }

    /** A copy must fail before it fills the disk for the running tasks. */
    private void account(int bytes) throws IOException {
        FileCalls.checkInterrupt();
        uncheckedBytes += bytes;
        if (uncheckedBytes >= SPACE_CHECK_BYTES) {
            uncheckedBytes = 0;
            if (!DiskSpace.read(path).hasRoomFor(0)) {
                throw new IOException("the agent's disk has no room for the copy");
            }
        }
    }

    private Begun current(FileType type) throws IOException {
        var current = begun.peek();
        if (current == null || current.entry().type() != type) {
            throw outOfOrder();
        }
        return current;
    }

    private static String valid(String name) throws IOException {
        if (name.isEmpty() || name.equals(".") || name.equals("..") || name.contains("/") || name.contains("\0")) {
            throw new IOException("the stream has an invalid file name");
        }
        return name;
    }

    private static IOException outOfOrder() {
        return new IOException("the stream's changes are out of order");
    }

    @Override
    public void close() {
        begun.forEach(open -> open.file().close());
        root.close();
    }
}
