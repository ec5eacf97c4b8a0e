package io.moorage.agent.daemon.volumes.copy;

import io.moorage.link.volume.MoveProtocol;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketBase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** An agent's WebSocket to the leader's relay, as blocking streams for one thread. See {@link MoveProtocol}. */
public final class RelayConnection implements MoveConnector.Connection {
    /** The longest wait of a source for the target's disk. A target waits for as long as the source's tasks take to stop. */
    private static final Duration STALL_MAX = Duration.ofMinutes(15);

    private static final int CAUSE_CHARS_MAX = 1_000;

    private final WebSocketBase socket;
    private final MoveProtocol.Side side;
    private final Context context = Vertx.currentContext();
    private final ArrayDeque<Buffer> received = new ArrayDeque<>();
    private final InputStream input = new Input();
    private final OutputStream output = new Output();
    private Optional<String> ended = Optional.empty();
    private boolean paired;
    private int unacknowledged;
    private int silentIntervals;

    /** Call this on the socket's context. */
    public RelayConnection(WebSocketBase socket, MoveProtocol.Side side, Duration heartbeat) {
        this.socket = socket;
        this.side = side;
        long timer = context.owner().setPeriodic(heartbeat.toMillis(), tick -> heartbeat());
        socket.binaryMessageHandler(this::receive);
        socket.exceptionHandler(error -> end("the connection to the leader failed: " + error.getMessage()));
        socket.closeHandler(nothing -> {
            context.owner().cancelTimer(timer);
            end("the connection to the leader was closed");
        });
    }

    /** Blocks until the other agent has connected. */
    public void awaitPeer() throws IOException {
        await(() -> paired);
    }

    private synchronized void receive(Buffer message) {
        silentIntervals = 0;
        if (ended.isPresent()) {
            return;
        }
        switch (message.length() == 0 ? -1 : message.getByte(0)) {
            case MoveProtocol.DATA -> received.add(message);
            case MoveProtocol.ACK -> unacknowledged--;
            case MoveProtocol.PAIRED -> paired = true;
            case MoveProtocol.HEARTBEAT -> {}
            case MoveProtocol.ERROR -> end(shortened(message.getString(1, message.length())));
            default -> fail("an agent sent an unknown message");
        }
        if (received.size() > MoveProtocol.WINDOW || unacknowledged < 0) {
            fail("an agent exceeded its flow control window");
        }
        notifyAll();
    }

    private synchronized void heartbeat() {
        if (++silentIntervals > MoveProtocol.SILENT_INTERVALS_MAX) {
            end("the leader stopped responding");
        } else {
            send(Buffer.buffer().appendByte(MoveProtocol.HEARTBEAT));
        }
    }

    private void send(Buffer message) {
        context.runOnContext(nothing -> {
            if (!socket.isClosed()) {
                socket.writeBinaryMessage(message);
            }
        });
    }

    private synchronized void await(BooleanSupplier condition) throws IOException {
        long start = System.nanoTime();
        try {
            while (!condition.getAsBoolean()) {
                check();
                if (side == MoveProtocol.Side.SOURCE && System.nanoTime() - start >= STALL_MAX.toNanos()) {
                    throw new IOException(
                            "the target made no progress for %d minutes".formatted(STALL_MAX.toMinutes()));
                }
                wait(STALL_MAX.toMillis());
            }
        } catch (InterruptedException e) {
            throw FileCalls.interrupted();
        }
    }

    private synchronized Buffer take() throws IOException {
        await(() -> !received.isEmpty());
        send(Buffer.buffer().appendByte(MoveProtocol.ACK));
        return received.remove();
    }

    private synchronized void put(Buffer message) throws IOException {
        await(() -> unacknowledged < MoveProtocol.WINDOW);
        check();
        unacknowledged++;
        send(message);
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public synchronized void check() throws IOException {
        if (ended.isPresent()) {
            throw new IOException(ended.get());
        }
    }

    @Override
    public void fail(String cause) {
        send(Buffer.buffer().appendByte(MoveProtocol.ERROR).appendString(shortened(cause)));
        end(cause);
    }

    private static String shortened(String cause) {
        return cause.substring(0, Math.min(cause.length(), CAUSE_CHARS_MAX));
    }

    private synchronized void end(String cause) {
        if (ended.isEmpty()) {
            ended = Optional.of(cause);
            notifyAll();
            context.runOnContext(nothing -> socket.close());
        }
    }

    @Override
    public void close() {
        end("the connection is closed");
    }

    private final class Input extends InputStream {
        private Buffer message = Buffer.buffer();
        private int position;

        @Override
        public int read() throws IOException {
            fill();
            return message.getUnsignedByte(position++);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            fill();
            int count = Math.min(length, message.length() - position);
            message.getBytes(position, position + count, target, offset);
            position += count;
            return count;
        }

        private void fill() throws IOException {
            while (position == message.length()) {
                message = take();
                position = 1;
            }
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            for (int done = 0; done < length; done += MoveProtocol.PAYLOAD_BYTES_MAX) {
                int count = Math.min(MoveProtocol.PAYLOAD_BYTES_MAX, length - done);
                put(Buffer.buffer(1 + count).appendByte(MoveProtocol.DATA).appendBytes(source, offset + done, count));
            }
        }
    }
}
