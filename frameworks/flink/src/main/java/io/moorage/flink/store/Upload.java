package io.moorage.flink.store;

import io.moorage.flink.client.Masters;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.flink.core.fs.FSDataOutputStream;

/** Collects a file on the local disk, and stores all of it when it is closed. */
final class Upload extends FSDataOutputStream implements Masters.Body {
    private final StoreDirectory directory;
    private final String path;
    private final Path file = Files.createTempFile("upload", null);
    private final OutputStream out = new BufferedOutputStream(Files.newOutputStream(file));
    private final AtomicBoolean closed = new AtomicBoolean();
    private long position;

    Upload(StoreDirectory directory, String path) throws IOException {
        this.directory = directory;
        this.path = path;
    }

    @Override
    public long getPos() {
        return position;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (closed.get()) {
            throw new IOException("The file '/%s' is closed.".formatted(path));
        }
        out.write(bytes, offset, length);
        position += length;
    }

    @Override
    public void flush() {}

    @Override
    public void sync() {}

    @Override
    public void close() throws IOException {
        if (!closed.getAndSet(true)) {
            try {
                out.close();
                directory.put(path, this);
            } finally {
                Files.deleteIfExists(file);
            }
        }
    }

    @Override
    public long length() throws IOException {
        return Files.size(file);
    }

    @Override
    public void writeTo(OutputStream target) throws IOException {
        Files.copy(file, target);
    }
}
