package io.moorage.endpoints;

import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One file on its way to somebody, as fast as he reads: as many bytes as it had when it was opened. */
final class Download {
    private static final Logger LOG = LoggerFactory.getLogger(Download.class);
    private static final int CHUNK_BYTES = 128 * 1024;

    private final WorkerExecutor workers;
    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final PublishedFiles.Open file;
    private final long start;
    private long left;

    Download(WorkerExecutor workers, HttpServerRequest request, PublishedFiles.Open file, long start) {
        this.workers = workers;
        this.request = request;
        this.response = request.response();
        this.file = file;
        this.start = Math.min(start, file.size());
        this.left = file.size() - this.start;
    }

    void begin() {
        var notice = TrimNotice.of(start, false);
        response.putHeader("content-length", String.valueOf(notice.length + left))
                .putHeader("content-disposition", "attachment; filename=" + headerValue(file.name()))
                // Whatever a task wrote, no browser is to run it.
                .putHeader("content-type", "application/octet-stream")
                .putHeader("x-content-type-options", "nosniff")
                .exceptionHandler(error -> LOG.debug("A download was interrupted.", error));
        if (notice.length > 0) {
            response.write(Buffer.buffer(notice));
        }
        next();
    }

    /** Bare where it can be, as in Mesos. */
    private static String headerValue(String name) {
        return name.matches("[\\w.+-]+") ? name : "\"" + name.replaceAll("[^ -~]|[\"\\\\]", "_") + "\"";
    }

    private void next() {
        if (response.closed() || left == 0) {
            end();
            return;
        }
        Callable<Buffer> chunk = this::read;
        workers.executeBlocking(chunk, false).onSuccess(this::write).onFailure(error -> {
            LOG.debug("Cannot continue reading '{}'.", file.name(), error);
            breakOff();
        });
    }

    private Buffer read() throws IOException {
        long offset = file.size() - left;
        var part = file.read(offset, (int) Math.min(CHUNK_BYTES, left));
        return part.offset() == offset ? Buffer.buffer(part.data().toBytes()) : Buffer.buffer();
    }

    private void write(Buffer chunk) {
        if (chunk.length() == 0) {
            // It has become shorter or was trimmed; only a broken connection says so, once a length was promised.
            breakOff();
            return;
        }
        left -= chunk.length();
        response.write(chunk).onComplete(written -> next());
    }

    private void breakOff() {
        end();
        request.connection().close();
    }

    private void end() {
        try {
            file.channel().close();
        } catch (IOException e) {
            LOG.debug("Cannot close '{}'.", file.name(), e);
        }
        if (left == 0 && !response.ended()) {
            response.end();
        }
    }
}
