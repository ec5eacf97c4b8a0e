package io.moorage.flink.store;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.util.TreeMap;
import org.apache.flink.core.fs.BlockLocation;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.core.fs.FSDataOutputStream;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;

/** A file system on an engine's directory in the store. As in S3, a directory exists while it has files. */
final class StoreFileSystem extends FileSystem {
    static final URI ROOT = URI.create("moorage:///");

    private final StoreDirectory directory;

    private record Status(Path getPath, long getLen, boolean isDir) implements FileStatus {
        @Override
        public long getBlockSize() {
            return getLen;
        }

        @Override
        public short getReplication() {
            return 1;
        }

        @Override
        public long getModificationTime() {
            return 0;
        }

        @Override
        public long getAccessTime() {
            return 0;
        }
    }

    StoreFileSystem(StoreDirectory directory) {
        this.directory = directory;
    }

    private static String name(Path path) {
        return path.toUri().getPath().replaceFirst("^/", "");
    }

    private static String prefix(Path path) {
        return name(path).isEmpty() ? "" : name(path) + "/";
    }

    @Override
    public FileStatus getFileStatus(Path path) throws IOException {
        var files = directory.list(name(path));
        var size = files.get(name(path));
        if (size == null && files.keySet().stream().noneMatch(file -> file.startsWith(prefix(path)))) {
            throw new FileNotFoundException("The store has no file '/%s'.".formatted(name(path)));
        }
        return new Status(path, size == null ? 0 : size, size == null);
    }

    @Override
    public FileStatus[] listStatus(Path path) throws IOException {
        var children = new TreeMap<String, FileStatus>();
        directory.list(prefix(path)).forEach((file, size) -> {
            var parts = file.substring(prefix(path).length()).split("/", 2);
            children.put(
                    parts[0], new Status(new Path(path, parts[0]), parts.length == 1 ? size : 0, parts.length > 1));
        });
        return children.values().toArray(FileStatus[]::new);
    }

    @Override
    public FSDataInputStream open(Path path, int bufferSize) throws IOException {
        return open(path);
    }

    @Override
    public FSDataInputStream open(Path path) throws IOException {
        return new Download(directory, name(path));
    }

    @Override
    public FSDataOutputStream create(Path path, WriteMode mode) throws IOException {
        if (mode == WriteMode.NO_OVERWRITE && isFile(path)) {
            throw new FileAlreadyExistsException(path.toString());
        }
        return new Upload(directory, name(path));
    }

    /** A listing costs the master more than this read. */
    private boolean isFile(Path path) throws IOException {
        try {
            open(path).close();
            return true;
        } catch (FileNotFoundException missing) {
            return false;
        }
    }

    @Override
    public boolean delete(Path path, boolean recursive) throws IOException {
        if (recursive) {
            for (var file : directory.list(prefix(path)).keySet()) {
                directory.delete(file);
            }
        }
        directory.delete(name(path));
        return true;
    }

    /** Copies a file and deletes the original, which is not atomic. */
    @Override
    public boolean rename(Path source, Path target) throws IOException {
        try (var in = open(source)) {
            var out = create(target, WriteMode.OVERWRITE);
            in.transferTo(out);
            out.close();
        }
        return delete(source, false);
    }

    @Override
    public boolean mkdirs(Path path) {
        return true;
    }

    @Override
    public BlockLocation[] getFileBlockLocations(FileStatus file, long start, long length) {
        return new BlockLocation[0];
    }

    @Override
    public Path getWorkingDirectory() {
        return new Path(ROOT);
    }

    @Override
    public Path getHomeDirectory() {
        return new Path(ROOT);
    }

    @Override
    public URI getUri() {
        return ROOT;
    }

    @Override
    public boolean isDistributedFS() {
        return true;
    }
}
