package io.moorage.master.mesos;

import io.moorage.master.server.Connections;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import io.moorage.wire.RecordIo;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A stream of Mesos' API: records in the order in which they were decided, made readable away from the loop and from the event loop. A
 * reader that falls behind its bound is cut off, and may subscribe again.
 */
public final class RecordStream {
    private static final Logger LOG = LoggerFactory.getLogger(RecordStream.class);
    private static final WireCodec CODEC = new WireCodec(WireLimits.DEFAULT);

    /** Written at once; the connection says when it has room for more. */
    private static final int WRITE_BYTES = 256 << 10;

    private static final long NOT_READY_PAUSE_MILLIS = 250;
    private static final long HEARTBEAT_MILLIS = TimeUnit.SECONDS.toMillis(15);

    private final Vertx vertx;
    private final Context context;
    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final Encoding encoding;
    private final Reader reader;
    private final Runnable onEnd;
    private final ArrayDeque<Words> unwritten = new ArrayDeque<>();
    private boolean writing;
    private boolean cut;

    // Of the event loop from here on.
    private long heartbeat = -1;
    private boolean ended;

    /**
     * Who reads.
     *
     * @param name as the log has it
     * @param unwrittenMax of the words that may wait for it
     * @param heartbeat what it hears every 15 s
     */
    public record Reader(String name, int unwrittenMax, Message heartbeat) {}

    /** What is said next, made readable when its time has come; on a worker, in order. */
    public interface Words {
        Spoken in(Encoding encoding);
    }

    /**
     * Framed records, each of which is an HTTP chunk of its own as with Mesos: there are clients that read no other stream.
     *
     * @param last whether the stream ends after them
     * @param ready if false, the stream pauses and then asks the same words again
     */
    public record Spoken(List<Buffer> records, boolean last, boolean ready) {
        public static final Spoken NOT_READY = new Spoken(List.of(), false, false);
        public static final Spoken NOTHING = new Spoken(List.of(), false);
        static final Spoken END = new Spoken(List.of(), true);

        public Spoken {
            records = List.copyOf(records);
        }

        public Spoken(List<Buffer> records, boolean last) {
            this(records, last, true);
        }

        public static Spoken of(Buffer record) {
            return new Spoken(List.of(record), false);
        }
    }

    private RecordStream(Vertx vertx, HttpServerRequest request, Encoding encoding, Reader reader, Runnable onEnd) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.request = request;
        this.response = request.response();
        this.encoding = encoding;
        this.reader = reader;
        this.onEnd = onEnd;
    }

    /** On the event loop of the request. {@code onEnd} is called once, whoever closed it. */
    public static RecordStream open(
            Vertx vertx, HttpServerRequest request, Encoding encoding, Reader reader, Runnable onEnd) {
        var response = request.response().setChunked(true).putHeader("content-type", encoding.mediaType());
        var stream = new RecordStream(vertx, request, encoding, reader, onEnd);
        response.exceptionHandler(error -> stream.ended());
        response.closeHandler(nothing -> stream.ended());
        return stream;
    }

    public static Buffer frame(Encoding encoding, Message message) {
        return Buffer.buffer(RecordIo.frame(CODEC.encode(encoding, message)));
    }

    /** On any thread. */
    public void say(Words words) {
        synchronized (unwritten) {
            if (cut) {
                return;
            }
            if (unwritten.size() >= reader.unwrittenMax()) {
                cut = true;
                unwritten.clear();
                context.runOnContext(nothing -> tooSlow());
                return;
            }
            unwritten.add(words);
            if (writing) {
                return;
            }
            writing = true;
        }
        writeMore();
    }

    private void writeMore() {
        context.executeBlocking(this::next, false)
                .onSuccess(spoken -> spoken.ifPresent(this::write))
                .onFailure(this::broken);
    }

    private void broken(Throwable error) {
        LOG.error("{} could not be sent an event.", reader.name(), error);
        cutOff();
    }

    /** What waits, as far as it is good to write at once. */
    private Optional<Spoken> next() {
        synchronized (unwritten) {
            writing = !unwritten.isEmpty();
            if (!writing) {
                return Optional.empty();
            }
        }
        var records = new ArrayList<Buffer>();
        int bytes = 0;
        boolean last = false;
        for (var next = poll(); next != null; next = last || bytes >= WRITE_BYTES ? null : poll()) {
            var spoken = next.in(encoding);
            if (!spoken.ready()) {
                synchronized (unwritten) {
                    unwritten.addFirst(next);
                }
                return Optional.of(new Spoken(records, false, false));
            }
            records.addAll(spoken.records());
            bytes += spoken.records().stream().mapToInt(Buffer::length).sum();
            last = spoken.last();
        }
        return Optional.of(new Spoken(records, last));
    }

    private @Nullable Words poll() {
        synchronized (unwritten) {
            return unwritten.poll();
        }
    }

    private void write(Spoken spoken) {
        if (ended) {
            return;
        }
        Future<Void> written = Future.succeededFuture();
        long bytes = 0;
        for (var record : spoken.records()) {
            beat();
            written = response.write(record);
            bytes += record.length();
        }
        if (spoken.last()) {
            response.end();
            ended();
        } else if (!spoken.ready()) {
            vertx.setTimer(NOT_READY_PAUSE_MILLIS, timer -> writeMore());
        } else if (bytes >= WRITE_BYTES) {
            // The connection's queue counts writes, whatever their size.
            written.onSuccess(done -> writeMore()).onFailure(error -> cutOff());
        } else if (response.writeQueueFull()) {
            response.drainHandler(drained -> {
                response.drainHandler(null);
                writeMore();
            });
        } else {
            writeMore();
        }
    }

    /** From its first word on, whatever else is said. */
    private void beat() {
        if (heartbeat < 0) {
            var said = Spoken.of(frame(encoding, reader.heartbeat()));
            heartbeat = vertx.setPeriodic(HEARTBEAT_MILLIS, timer -> say(any -> said));
        }
    }

    private void tooSlow() {
        LOG.info(
                "{} is reading too slowly and will be disconnected: {} events are queued.",
                reader.name(),
                reader.unwrittenMax());
        cutOff();
    }

    private void cutOff() {
        if (!ended) {
            Connections.abort(request);
            ended();
        }
    }

    /** Disconnects the reader, and discards what it has not read. Thread-safe. */
    public void abort() {
        context.runOnContext(nothing -> cutOff());
    }

    /** On any thread: nothing follows. */
    public void close() {
        say(any -> Spoken.END);
    }

    private void ended() {
        if (!ended) {
            ended = true;
            synchronized (unwritten) {
                cut = true;
                unwritten.clear();
            }
            vertx.cancelTimer(heartbeat);
            onEnd.run();
        }
    }
}
