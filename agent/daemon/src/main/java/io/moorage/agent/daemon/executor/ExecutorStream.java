package io.moorage.agent.daemon.executor;

import io.moorage.agent.engine.ExecutorEvent;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.RecordIo;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The event stream of one subscription. Its methods may be called on any thread; they take effect in order. */
final class ExecutorStream {
    private static final Logger LOG = LoggerFactory.getLogger(ExecutorStream.class);
    private static final WireCodec CODEC = new WireCodec(WireLimits.DEFAULT);
    private static final long UNSENT_BYTES_MAX = 64L << 20;
    /** Shorter than the server's idle timeout. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(60);

    private final Context context;
    private final HttpServerRequest request;
    private final Encoding encoding;
    private final EventWriter writer;
    private Buffer waiting = Buffer.buffer();
    private long unsentBytes;
    private int pauses;
    private boolean subscribed;

    ExecutorStream(Context context, HttpServerRequest request, Encoding encoding, EventWriter writer) {
        this.context = context;
        this.request = request;
        this.encoding = encoding;
        this.writer = writer;
    }

    /** Starts the response. Must be called on the request's context. */
    void open(Runnable onClose) {
        long timer = context.owner().setPeriodic(HEARTBEAT_INTERVAL.toMillis(), id -> write(EventWriter.HEARTBEAT));
        request.response().setChunked(true).putHeader("content-type", encoding.mediaType());
        request.connection().closeHandler(closed -> {
            context.owner().cancelTimer(timer);
            onClose.run();
        });
    }

    void send(ExecutorEvent event) {
        context.runOnContext(run -> {
            // Earlier events were meant for the previous stream; the engine reconciles them.
            subscribed |= event instanceof ExecutorEvent.Subscribed;
            if (subscribed) {
                write(writer.write(event));
            }
        });
    }

    /** Holds back events until the returned action is run. */
    Runnable pause() {
        context.runOnContext(run -> pauses++);
        return () -> context.runOnContext(run -> {
            pauses--;
            flush();
        });
    }

    void close() {
        context.runOnContext(run -> {
            flush();
            request.connection().close();
        });
    }

    private void write(Message event) {
        if (unsentBytes > UNSENT_BYTES_MAX) {
            LOG.warn(
                    "Disconnecting executor '{}': it does not read its events.",
                    writer.executor().info().executorId().value());
            subscribed = false;
            close();
            return;
        }
        if (waiting.length() == 0) {
            // Runs after the events that are already queued, so that a burst costs one write.
            context.runOnContext(run -> flush());
        }
        var frame = RecordIo.frame(CODEC.encode(encoding, event));
        unsentBytes += frame.length;
        waiting.appendBytes(frame);
    }

    private void flush() {
        int length = waiting.length();
        if (pauses == 0 && length > 0 && !request.response().closed()) {
            request.response().write(waiting).onComplete(done -> unsentBytes -= length);
            waiting = Buffer.buffer();
        }
    }
}
