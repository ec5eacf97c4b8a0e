package io.moorage.master.exec;

import io.moorage.link.ExecFrame;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketBase;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Copies messages between a client and an agent, which do the flow control. Their sockets may be on two threads. */
final class Relay {
    /** Twice what both directions can have in flight if they keep to their windows. */
    private static final int QUEUED_BYTES_MAX = 4 * ExecFrame.WINDOW * ExecFrame.PAYLOAD_BYTES_MAX;

    private static final int FRAME_OVERHEAD_BYTES = 128;
    private static final int CHECK_MILLIS = 1_000;

    private final WebSocketBase client;
    private final BooleanSupplier authorized;
    private final AtomicLong queuedBytes = new AtomicLong();
    private volatile Optional<WebSocketBase> agent = Optional.empty();

    Relay(Vertx vertx, WebSocketBase client, BooleanSupplier authorized, Runnable closed) {
        this.client = client;
        this.authorized = authorized;
        long timer = vertx.setPeriodic(CHECK_MILLIS, tick -> checkAuthorized());
        client.binaryMessageHandler(message -> agent.ifPresentOrElse(
                to -> copy(message, to), () -> fail("Wait for the STARTED frame before sending.")));
        client.textMessageHandler(text -> fail("Only binary messages are supported."));
        client.exceptionHandler(error -> close());
        client.closeHandler(nothing -> {
            vertx.cancelTimer(timer);
            closed.run();
            agent.ifPresent(WebSocketBase::close);
        });
    }

    void connect(WebSocketBase socket) {
        agent = Optional.of(socket);
        socket.binaryMessageHandler(message -> copy(message, client));
        socket.exceptionHandler(error -> close());
        socket.closeHandler(nothing -> client.close());
        if (client.isClosed()) {
            socket.close();
        }
    }

    boolean checkAuthorized() {
        boolean valid = authorized.getAsBoolean();
        if (!valid) {
            fail("The token has expired, access has been revoked, or the master is no longer the leader.");
        }
        return valid;
    }

    private void copy(Buffer message, WebSocketBase to) {
        int weight = message.length() + FRAME_OVERHEAD_BYTES;
        if (queuedBytes.addAndGet(weight) > QUEUED_BYTES_MAX) {
            fail("The session exceeded its flow control window.");
        } else if (!to.isClosed()) {
            to.writeBinaryMessage(message).onComplete(done -> queuedBytes.addAndGet(-weight));
        }
    }

    void fail(String message) {
        if (!client.isClosed()) {
            client.writeBinaryMessage(Buffer.buffer(ExecFrame.error(message).encode()));
        }
        close();
    }

    private void close() {
        client.close();
        agent.ifPresent(WebSocketBase::close);
    }
}
