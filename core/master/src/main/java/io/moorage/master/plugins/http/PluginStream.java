package io.moorage.master.plugins.http;

import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent.CloseCause;
import io.moorage.master.plugins.runtime.ResponseStream;
import io.moorage.master.server.Connections;
import io.moorage.master.server.HiddenValues;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A plugin's streaming response, with a bounded buffer. All state is confined to the connection's event loop. */
final class PluginStream implements ResponseStream {
    /** When all streams together buffer this much, each is held to {@link #SHARE_BYTES}. */
    private static final long TOTAL_BYTES_MAX = 64L * 1024 * 1024;

    private static final long SHARE_BYTES = 64 * 1024;
    private static final int CHUNK_BYTES = 16 * 1024;

    /** The memory that a queued write needs besides its data. */
    private static final int WRITE_OVERHEAD_BYTES = 96;

    private static final long HEARTBEAT_MILLIS = 15_000;
    private static final byte[] HEARTBEAT = {':', '\n'};

    private final HttpServerRequest request;
    private final Context context;
    private final AtomicLong totalBytes;
    private final Consumer<CloseCause> onClosed;
    private final List<Runnable> beforeStart = new ArrayList<>();

    /** The writes that the event loop has yet to take. Unlike the other state, it is guarded by its own monitor. */
    private final List<byte[]> incoming = new ArrayList<>();

    private final boolean hidesValues;

    /** The start of a line, which waits for its end if values are hidden. */
    private final ByteArrayOutputStream heldBack = new ByteArrayOutputStream();

    private long bufferedBytes;
    private long heartbeat = -1;
    private boolean atLineStart = true;
    private boolean started;
    private boolean closed;

    PluginStream(
            HttpServerRequest request,
            Context context,
            AtomicLong totalBytes,
            boolean hidesValues,
            Consumer<CloseCause> onClosed) {
        this.hidesValues = hidesValues;
        this.request = request;
        this.context = context;
        this.totalBytes = totalBytes;
        this.onClosed = onClosed;
    }

    /** Sends the headers, and then what was written while the audit log was pending. */
    void start() {
        var response = request.response();
        response.closeHandler(nothing -> close(CloseCause.DISCONNECTED));
        response.exceptionHandler(error -> disconnect(CloseCause.DISCONNECTED));
        response.setChunked(true).putHeader("connection", "close").writeHead();
        if (!closed && String.valueOf(response.headers().get("content-type")).startsWith("text/event-stream")) {
            heartbeat = context.owner().setPeriodic(HEARTBEAT_MILLIS, timer -> {
                if (atLineStart) {
                    append(HEARTBEAT);
                }
            });
        }
        started = true;
        List.copyOf(beforeStart).forEach(Runnable::run);
        beforeStart.clear();
    }

    @Override
    public void write(byte[] data) {
        synchronized (incoming) {
            incoming.add(data);
            if (incoming.size() == 1) {
                context.runOnContext(nothing -> appendIncoming());
            }
        }
    }

    /** Joins small writes, because each costs a system call. */
    private void appendIncoming() {
        List<byte[]> writes;
        synchronized (incoming) {
            writes = List.copyOf(incoming);
            incoming.clear();
        }
        var joined = new ByteArrayOutputStream();
        for (var data : writes) {
            joined.writeBytes(hidesValues ? withoutValues(data) : data);
            if (joined.size() >= CHUNK_BYTES) {
                append(joined.toByteArray());
                joined.reset();
            }
        }
        append(joined.toByteArray());
    }

    private byte[] withoutValues(byte[] data) {
        int end = data.length;
        while (end > 0 && data[end - 1] != '\n') {
            end--;
        }
        heldBack.write(data, 0, end);
        var lines = end == 0 ? new byte[0] : release();
        heldBack.write(data, end, data.length - end);
        if (heldBack.size() > IoCall.OpenStream.BUFFER_BYTES_MAX) {
            heldBack.reset();
            disconnect(CloseCause.TOO_SLOW);
        }
        return lines;
    }

    private byte[] release() {
        var lines = HiddenValues.in(heldBack.toByteArray());
        heldBack.reset();
        return lines;
    }

    @Override
    public void end() {
        context.runOnContext(nothing -> whenStarted(() -> {
            append(release());
            context.owner().cancelTimer(heartbeat);
            request.response().end().onComplete(done -> close(CloseCause.DISCONNECTED));
        }));
    }

    @Override
    public void abort() {
        context.runOnContext(nothing -> disconnect(CloseCause.DISCONNECTED));
    }

    /** Releases the buffer and notifies the plugin. */
    void close(CloseCause cause) {
        if (!closed) {
            account(-bufferedBytes);
            closed = true;
            beforeStart.clear();
            context.owner().cancelTimer(heartbeat);
            onClosed.accept(cause);
        }
    }

    private void append(byte[] data) {
        if (closed || data.length == 0) {
            return;
        }
        long size = (long) data.length + WRITE_OVERHEAD_BYTES;
        if (bufferedBytes + size
                > (totalBytes.get() > TOTAL_BYTES_MAX ? SHARE_BYTES : IoCall.OpenStream.BUFFER_BYTES_MAX)) {
            disconnect(CloseCause.TOO_SLOW);
            return;
        }
        account(size);
        atLineStart = data[data.length - 1] == '\n';
        whenStarted(() -> request.response().write(Buffer.buffer(data)).onComplete(done -> account(-size)));
    }

    private void whenStarted(Runnable action) {
        if (!started) {
            beforeStart.add(action);
        } else if (!closed) {
            action.run();
        }
    }

    private void account(long bytes) {
        if (!closed) {
            bufferedBytes += bytes;
            totalBytes.addAndGet(bytes);
        }
    }

    private void disconnect(CloseCause cause) {
        if (!closed) {
            close(cause);
            Connections.abort(request);
        }
    }
}
