package io.moorage.testkit.io;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** The client of a streaming response. */
public final class FakeStream {
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final Consumer<IoEvent.CloseCause> onClosed;
    private boolean open = true;
    private boolean stalled;
    private long unreadBytes;

    FakeStream(Consumer<IoEvent.CloseCause> onClosed) {
        this.onClosed = onClosed;
    }

    /** Returns everything that the client has read. */
    public String text() {
        return received.toString(StandardCharsets.UTF_8);
    }

    public boolean isOpen() {
        return open;
    }

    /** Stops reading, so that the stream is closed when its buffer is full. */
    public void stall() {
        stalled = true;
    }

    public void disconnect() {
        close(IoEvent.CloseCause.DISCONNECTED);
    }

    void write(Blob data) {
        if (stalled) {
            unreadBytes += data.length();
        } else {
            received.writeBytes(data.toBytes());
        }
        if (unreadBytes > IoCall.OpenStream.BUFFER_BYTES_MAX) {
            close(IoEvent.CloseCause.TOO_SLOW);
        }
    }

    void end() {
        open = false;
    }

    void close(IoEvent.CloseCause cause) {
        if (open) {
            open = false;
            onClosed.accept(cause);
        }
    }
}
