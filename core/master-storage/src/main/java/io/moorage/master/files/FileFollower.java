package io.moorage.master.files;

import io.moorage.endpoints.TrimNotice;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToMaster;
import io.moorage.master.server.Answers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Base64;

/** One reader of a file that grows: asks for the next piece when the last one was read, and ends with the task. */
final class FileFollower {
    private static final long LOOK_MILLIS = 300;

    private final Vertx vertx;
    private final TaskFileSource files;
    private final TaskFileSource.Place place;
    private final RoutingContext context;
    private final HttpServerResponse response;
    private final boolean sse;
    private final Runnable onEnd;
    private boolean lastLook;
    private boolean ended;
    private boolean midLine;

    FileFollower(
            Vertx vertx,
            TaskFileSource files,
            TaskFileSource.Place place,
            RoutingContext context,
            boolean sse,
            Runnable onEnd) {
        this.vertx = vertx;
        this.files = files;
        this.place = place;
        this.context = context;
        response = context.response();
        this.sse = sse;
        this.onEnd = onEnd;
    }

    void start(long offset) {
        response.exceptionHandler(error -> end());
        response.closeHandler(nothing -> end());
        read(offset)
                .onSuccess(content -> {
                    if (!content.error().isEmpty()) {
                        Answers.message(response, 404, content.error());
                        end();
                        return;
                    }
                    response.setChunked(true)
                            .putHeader("cache-control", "no-store")
                            .putHeader("content-type", sse ? "text/event-stream" : "application/octet-stream");
                    take(offset, content);
                })
                .onFailure(error -> {
                    FileRoutes.refuse(context, error);
                    end();
                });
    }

    private Future<ToMaster.FileContent> read(long offset) {
        return files.read(place, offset, LinkProtocol.FILE_CHUNK_BYTES_MAX);
    }

    private void take(long offset, ToMaster.FileContent content) {
        if (ended) {
            return;
        }
        int length = content.data().length();
        long next = content.offset() + length;
        if (content.offset() > offset) {
            write(content.offset(), TrimNotice.of(content.offset() - offset, midLine));
        }
        if (length > 0) {
            write(next, content.data().toBytes());
            lastLook = false;
        } else if (lastLook || !content.error().isEmpty()) {
            finish();
            return;
        } else {
            lastLook = !files.alive(place);
        }

        if (response.writeQueueFull()) {
            response.drainHandler(nothing -> again(next));
        } else if (length > 0) {
            again(next);
        } else {
            vertx.setTimer(LOOK_MILLIS, timer -> again(next));
        }
    }

    private void again(long offset) {
        if (!ended) {
            response.drainHandler(null);
            read(offset).onSuccess(content -> take(offset, content)).onFailure(error -> retry(offset));
        }
    }

    /** Waits for an agent that is restarting. */
    private void retry(long offset) {
        if (files.alive(place)) {
            vertx.setTimer(LOOK_MILLIS, timer -> again(offset));
        } else {
            finish();
        }
    }

    /** In an event stream the bytes are base64, for they need not be text; the id is the offset to go on from. */
    private void write(long next, byte[] bytes) {
        midLine = bytes[bytes.length - 1] != '\n';
        if (sse) {
            response.write("id: %d\nevent: data\ndata: %s\n\n"
                    .formatted(next, Base64.getEncoder().encodeToString(bytes)));
        } else {
            response.write(Buffer.buffer(bytes));
        }
    }

    private void finish() {
        if (!ended) {
            if (sse) {
                response.write("event: end\ndata:\n\n");
            }
            response.end();
            end();
        }
    }

    private void end() {
        if (!ended) {
            ended = true;
            onEnd.run();
        }
    }
}
