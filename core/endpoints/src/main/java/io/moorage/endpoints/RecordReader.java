package io.moorage.endpoints;

import io.moorage.wire.Encoding;
import io.moorage.wire.RecordIo;
import io.moorage.wire.WireException;
import io.moorage.wire.WireLimits;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Reads the records of a streaming request on demand, and pauses the request in between. Use it on the event loop. */
public final class RecordReader {
    private static final String KEY = "records";

    private final RecordIo framing = new RecordIo(WireLimits.DEFAULT.bytesMax());
    private final Queue<byte[]> ready = new ArrayDeque<>();
    private final Promise<Optional<byte[]>> end = Promise.promise();
    private final HttpServerRequest request;
    private final Encoding encoding;
    private @Nullable Promise<Optional<byte[]>> waiting;

    RecordReader(RoutingContext context, Encoding encoding) {
        this.encoding = encoding;
        request = context.request();
        context.put(KEY, this);
        request.handler(this::received);
        request.exceptionHandler(end::tryFail);
        request.endHandler(nothing -> end.tryComplete(Optional.empty()));
        end.future().onComplete(done -> deliver());
        // Discards the rest, because many clients read the response only after sending everything.
        context.addEndHandler(done -> {
            ready.clear();
            end.tryComplete(Optional.empty());
            request.resume();
        });
    }

    /** Returns the reader of a streamed call, positioned after the call itself. */
    public static RecordReader of(RoutingContext context) {
        return context.get(KEY);
    }

    public Encoding encoding() {
        return encoding;
    }

    /** Returns the next record, or empty at the end. Call it again only after it completes. */
    public Future<Optional<byte[]>> next() {
        Promise<Optional<byte[]>> promise = Promise.promise();
        waiting = promise;
        deliver();
        if (!promise.future().isComplete()) {
            request.resume();
        }
        return promise.future();
    }

    /** Returns whether the request stopped in the middle of a record. */
    public boolean truncated() {
        return !framing.complete();
    }

    private void received(Buffer chunk) {
        if (end.future().isComplete()) {
            return;
        }
        try {
            ready.addAll(framing.read(chunk.getBytes()));
        } catch (WireException e) {
            end.tryFail(e);
        }
        if (!ready.isEmpty()) {
            request.pause();
            deliver();
        }
    }

    private void deliver() {
        var promise = waiting;
        if (promise != null && (!ready.isEmpty() || end.future().isComplete())) {
            waiting = null;
            promise.handle(ready.isEmpty() ? end.future() : Future.succeededFuture(Optional.of(ready.remove())));
        }
    }
}
