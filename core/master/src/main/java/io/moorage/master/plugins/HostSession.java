package io.moorage.master.plugins;

import io.moorage.codec.CodecException;
import io.moorage.hosting.RemoteFailureException;
import io.moorage.hosting.link.FromHost;
import io.moorage.hosting.link.HostProtocol;
import io.moorage.hosting.link.ToHost;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.ServerWebSocket;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One link of a scheduler host. Lives on the event loop of its connection, which only carries bytes; the plugin's own thread asks,
 * waits, and reads the answer. Whatever is not the one answer that is waited for closes the link.
 */
final class HostSession {
    /** A description is small; what comes before the master knows who speaks is kept smaller still. */
    static final int HELLO_BYTES_MAX = 256 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(HostSession.class);
    private static final short POLICY_VIOLATION = 1008;
    private static final int CLOSE_REASON_CHARS_MAX = 120; // RFC 6455, section 5.5, leaves 123 bytes

    private final ServerWebSocket socket;
    private final HostLinks links;
    private final Context context;
    private final String peer;
    private final boolean fromOwner;
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    /** Why the link ended. It may be known a little after the end. */
    private final CompletableFuture<String> cause = new CompletableFuture<>();

    private volatile Function<String, CompletableFuture<String>> explanation = CompletableFuture::completedFuture;
    private volatile CompletableFuture<Buffer> answer = new CompletableFuture<>();
    private volatile boolean asked;
    private volatile BooleanSupplier withinDeadline = () -> false;

    // The event loop's own.
    private final long openedAt = System.nanoTime();
    private long heardAt = openedAt;
    private long checkedAt = openedAt;
    private boolean introduced;
    private String closeReason = "";
    private BooleanSupplier authorized = () -> true;

    HostSession(ServerWebSocket socket, HostLinks links, boolean fromOwner) {
        this.fromOwner = fromOwner;
        this.socket = socket;
        this.links = links;
        this.context = links.vertx().getOrCreateContext();
        this.peer = String.valueOf(socket.remoteAddress());
    }

    // ---- on the event loop

    void start() {
        long timer = links.vertx().setPeriodic(links.times().pingInterval().toMillis(), tick -> keepAlive());
        socket.pongHandler(pong -> heardAt = System.nanoTime());
        socket.binaryMessageHandler(this::receive);
        socket.textMessageHandler(text -> violate("A scheduler host must only send binary messages."));
        socket.exceptionHandler(this::failed);
        socket.closeHandler(nothing -> {
            links.vertx().cancelTimer(timer);
            closed();
        });
    }

    boolean fromOwner() {
        return fromOwner;
    }

    void keepWhile(BooleanSupplier condition) {
        authorized = condition;
    }

    private void closed() {
        links.closed(this);
        var told = socket.closeReason();
        var why = !closeReason.isEmpty()
                ? closeReason
                : told == null || told.isEmpty() ? "The plugin process at %s disconnected.".formatted(peer) : told;
        if (ended.complete(why)) {
            LOG.info("The scheduler host at {} disconnected: {}", peer, why);
            var explained = closeReason.isEmpty() ? explanation.apply(why) : ended;
            explained.thenAccept(cause::complete);
        }
        answer.completeExceptionally(new RemoteFailureException(why));
    }

    private void keepAlive() {
        long now = System.nanoTime();
        // The host is not to blame for time in which this process was paused.
        long paused = Math.max(0, now - checkedAt - links.times().pingInterval().toNanos());
        heardAt = Math.min(now, heardAt + paused);
        checkedAt = now;
        if (System.nanoTime() - heardAt > links.times().silenceMax().toNanos()) {
            violate("The plugin process at %s has not responded for %s."
                    .formatted(peer, links.times().silenceMax()));
        } else if (!introduced
                && System.nanoTime() - openedAt > links.times().silenceMax().toNanos()) {
            violate("The scheduler host did not identify itself within %s."
                    .formatted(links.times().silenceMax()));
        } else if (!authorized.getAsBoolean()) {
            violate("The host's token was revoked, or is no longer authorized to manage plugins.");
        } else {
            socket.writePing(Buffer.buffer()).onFailure(this::failed);
        }
    }

    private void receive(Buffer message) {
        heardAt = System.nanoTime();
        if (!closeReason.isEmpty()) {
            return;
        }
        if (!introduced) {
            introduced = true;
            hello(message);
        } else if (asked) {
            asked = false;
            answer.complete(message);
        } else {
            violate("The scheduler host sent an unsolicited message.");
        }
    }

    @SuppressWarnings("NullAway") // what arrives may lack what its record requires; that is checked here
    private void hello(Buffer message) {
        if (message.length() > HELLO_BYTES_MAX) {
            violate("The first message is too large: %d bytes (limit %d)."
                    .formatted(message.length(), HELLO_BYTES_MAX));
            return;
        }
        try {
            if (!(HostProtocol.FROM_HOST.decode(message.getBytes()) instanceof FromHost.Hello hello)) {
                violate("A scheduler host must identify itself first.");
                return;
            }
            withinDeadline = () -> links.withinDeadline(hello.id());
            links.hello(this, hello)
                    .ifPresentOrElse(this::refuse, () -> write(new ToHost.Welcome(links.masterVersion())));
        } catch (CodecException e) {
            violate(String.valueOf(e.getMessage()));
        } catch (NullPointerException | IllegalArgumentException e) {
            violate("The scheduler host's first message is missing a required field.");
        }
    }

    private void refuse(ToHost.Refused refused) {
        LOG.info("Rejected the scheduler host at {}: {}", peer, refused.sentence());
        write(refused);
        violate(refused.sentence());
    }

    /** A message in pieces that is too large together is dropped by Vert.x, and the link would go on without it. */
    private void failed(Throwable error) {
        if (error instanceof HttpClosedException || error instanceof IOException) {
            closed();
        } else {
            violate("The connection failed: %s".formatted(error.getMessage()));
        }
    }

    private void violate(String sentence) {
        if (!closeReason.isEmpty()) {
            return;
        }
        closeReason = sentence;
        // First, so that a process that connects in response to the close is not rejected as a second host.
        closed();
        var ascii = sentence.replaceAll("[^ -~]", "?");
        socket.close(POLICY_VIOLATION, ascii.substring(0, Math.min(CLOSE_REASON_CHARS_MAX, ascii.length())));
        // A peer that does not read never sees the close; its connection must end all the same.
        links.vertx().setTimer(1_000, timer -> socket.shutdown(0, TimeUnit.MILLISECONDS));
    }

    private io.vertx.core.Future<Void> write(ToHost message) {
        return socket.writeBinaryMessage(Buffer.buffer(HostProtocol.TO_HOST.encode(message)));
    }

    // ---- on the plugin's thread

    /** Says something that is not answered; waits until the socket has taken it. */
    void tell(ToHost message) {
        var bytes = bytes(message);
        var written = new CompletableFuture<Buffer>();
        context.runOnContext(nothing -> socket.writeBinaryMessage(bytes)
                .onComplete(done -> written.complete(bytes), error -> written.completeExceptionally(error)));
        await(written);
    }

    /** Asks and waits for the answer. */
    FromHost ask(ToHost message) {
        return ask(bytes(message));
    }

    private FromHost ask(Buffer bytes) {
        var expected = new CompletableFuture<Buffer>();
        answer = expected;
        asked = true;
        if (ended.isDone()) {
            throw new RemoteFailureException(cause.join());
        }
        context.runOnContext(nothing -> socket.writeBinaryMessage(bytes));
        var said = await(expected);
        try {
            return HostProtocol.FROM_HOST.decode(said.getBytes());
        } catch (CodecException e) {
            throw broken(String.valueOf(e.getMessage()));
        }
    }

    /** Like {@link #ask(ToHost)}, but returns empty without sending if the message is too large. */
    Optional<FromHost> askIfItFits(ToHost message) {
        var bytes = HostProtocol.TO_HOST.encode(message);
        return bytes.length > HostProtocol.MESSAGE_BYTES_MAX
                ? Optional.empty()
                : Optional.of(ask(Buffer.buffer(bytes)));
    }

    private static Buffer bytes(ToHost message) {
        var bytes = HostProtocol.TO_HOST.encode(message);
        if (bytes.length > HostProtocol.MESSAGE_BYTES_MAX) {
            throw new RemoteFailureException(
                    "The message is too large to send to the plugin process: %d bytes (limit %d)."
                            .formatted(bytes.length, HostProtocol.MESSAGE_BYTES_MAX));
        }
        return Buffer.buffer(bytes);
    }

    private Buffer await(CompletableFuture<Buffer> future) {
        try {
            return future.get(links.times().callMax().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (!open()) {
                throw new RemoteFailureException(cause.join());
            }
            throw new RemoteFailureException(String.valueOf(
                    e.getCause() == null ? e.getMessage() : e.getCause().getMessage()));
        } catch (TimeoutException e) {
            if (open() && withinDeadline.getAsBoolean()) {
                return await(future);
            }
            throw broken("The call to the plugin timed out after %s."
                    .formatted(links.times().callMax()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw broken("The master stopped waiting for the plugin.");
        }
    }

    /** What was asked may still go on there, so nothing else can be asked. */
    RemoteFailureException broken(String sentence) {
        close(sentence);
        return new RemoteFailureException(sentence);
    }

    // ---- from anyone

    boolean open() {
        return !ended.isDone();
    }

    String peer() {
        return peer;
    }

    /** Calls, perhaps at once, with why the link ended. */
    void whenEnded(Consumer<String> told) {
        cause.thenAccept(told);
    }

    /** Sets the source of a better cause for a link that the host has closed. Its result must complete soon. */
    void explainDisconnect(Function<String, CompletableFuture<String>> better) {
        explanation = better;
    }

    void close(String sentence) {
        context.runOnContext(nothing -> violate(sentence));
    }
}
