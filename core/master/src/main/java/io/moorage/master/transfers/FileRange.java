package io.moorage.master.transfers;

import io.moorage.api.Blob;
import io.moorage.link.ToMaster;
import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.InputStream;

/**
 * Consecutive bytes of a task's file: a chunk in memory, or a stream from its agent. The receiver closes it.
 *
 * @param head the offset, the file's size and any error. Its data is empty for a stream
 */
public record FileRange(ToMaster.FileContent head, long length, InputStream bytes) implements Closeable {
    public static FileRange of(ToMaster.FileContent chunk) {
        return new FileRange(
                chunk,
                chunk.data().length(),
                new ByteArrayInputStream(chunk.data().toBytes()));
    }

    /** Accepts an agent's upload of a file from the offset. Call it on the request's event loop. */
    public static FileRange of(HttpServerRequest upload, long offset) {
        long size = Long.parseLong(upload.getHeader("x-moor-size"));
        var bytes = new RequestBytes(upload);
        upload.end().onSuccess(nothing -> upload.response().setStatusCode(204).end());
        return new FileRange(new ToMaster.FileContent(0, offset, size, Blob.EMPTY, ""), bytes.length(), bytes);
    }

    public boolean isStream() {
        return bytes instanceof RequestBytes;
    }

    /** Returns the offset after the last byte. */
    public long end() {
        return head.offset() + length;
    }

    @Override
    public void close() {
        if (bytes instanceof RequestBytes upload) {
            upload.close();
        }
    }
}
