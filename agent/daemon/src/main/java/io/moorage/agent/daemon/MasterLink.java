package io.moorage.agent.daemon;

import io.moorage.agent.daemon.AgentSettings.Address;
import io.moorage.api.Blob;
import io.moorage.api.Epoch;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.link.ExecFrame;
import io.moorage.link.Frame;
import io.moorage.link.FrameOrder;
import io.moorage.link.FrameSender;
import io.moorage.link.LinkProtocol;
import io.moorage.link.RegistryPosition;
import io.moorage.link.Requirements;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientWebSocket;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocketBase;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to whichever master leads: dials the list in turn, with a pause that doubles from 100 ms to 5 s until this agent is
 * registered, and again when the connection is lost or silent. {@link LeaderWatch} reports elections, and a silent link
 * makes the agent ask another master who leads. Pings are answered here, so that a slow disk does not look like a dead agent. All state
 * belongs to one Vert.x context; the methods may be called from any thread.
 */
final class MasterLink implements AutoCloseable {
    static final String PATH = "/moorage/v1/agent";
    /** After somebody answered who is no master of this cluster: that mends itself only when an operator comes. */
    static final Duration DISTRUST_PAUSE = Duration.ofMinutes(1);

    /** Of the silence after which a link is broken; more than the 15 s between two pings, with the defaults of both. */
    private static final int DOUBT_PART = 4;

    private static final Duration RENEWAL_LOOK = Duration.ofSeconds(1);

    /** After a master's certificate appeared expired: the clocks differ, which time synchronization soon corrects. */
    private static final Duration CLOCK_PAUSE = Duration.ofSeconds(5);

    /** An elected master rejects agents until it has applied its log. */
    private static final int ELECTED_ATTEMPTS_MAX = 20;

    private static final long ELECTED_PAUSE_MILLIS = 100;
    /** More than a master has exec sessions, so that they cannot block the link. */
    private static final int CONNECTIONS_MAX = 2_000;

    private static final int FORBIDDEN = 403;
    private static final int REASON_BYTES_MAX = 123; // RFC 6455, section 5.5

    private static final Logger LOG = LoggerFactory.getLogger(MasterLink.class);

    /** What the link tells. Called on the link's context; must not block. */
    interface Listener {
        void opened(long linkId);

        void closed(long linkId);

        /** A master does not let this agent in, whatever it says, and will not the next time. */
        void refused(String sentence);

        /** A master spoke. Returns false if there is no room for it: the link is closed, and the master says it again on the next one */
        boolean said(long linkId, Epoch epoch, ToAgent message);

        /** Answers a request for files, metrics or the use of addresses, from any thread. */
        void asked(ToAgent message, Consumer<ToMaster> answer);

        /** Takes over the separate connection of an exec session. */
        void exec(WebSocketBase socket, ToAgent.OpenExec exec);

        /** The same for a connection to a task's port. */
        void forward(WebSocketBase socket, ToAgent.OpenPort port);
    }

    private final RecordCodec<Frame> codec = RecordCodec.cbor(Frame.class);
    private final KnownMasters masters;
    private final LeaderWatch watch;
    private final ConnectTimeout connectTimeout = new ConnectTimeout();
    private long checkedNanos = System.nanoTime();
    private final Duration silence;
    private final Listener listener;
    private final Vertx vertx;
    private final Context context;
    private final WebSocketClient client;

    /** For sessions. A mask protects proxies on the way, which cannot see into TLS, and would take most of a session's CPU time. */
    private final Optional<WebSocketClient> unmaskedClient;

    private final Optional<AgentIdentity> identity;
    private final Random jitter;
    private volatile @Nullable Open open;
    private Optional<Address> redirected = Optional.empty();
    private int failures;
    private int next;
    private long lastLinkId;
    private boolean closed;
    private boolean asking;
    private int electedAttemptsLeft;
    private long dialTimer = -1;

    /** One connection. */
    private final class Open implements FrameSender.Port<ToMaster> {
        private final long id;
        private final ClientWebSocket socket;
        private final Address master;
        private final FrameOrder order = new FrameOrder();
        private long heardNanos = System.nanoTime();
        private final FrameSender<ToMaster> sender = new FrameSender<>(this, RecordCodec::cborSize);
        private Set<String> capabilities = Set.of();
        private Optional<RegistryPosition> position = Optional.empty();

        Open(long id, Address master, ClientWebSocket socket) {
            this.id = id;
            this.master = master;
            this.socket = socket;
        }

        @Override
        public Optional<byte[]> encode(ToMaster message) {
            var frame = new Frame(LinkProtocol.VERSION, order.peek(), order.received(), Optional.empty(), message);
            return codec.encodeWithin(frame, LinkProtocol.FRAME_BYTES_MAX);
        }

        @Override
        public void write(byte[] frame, Runnable done) {
            order.next();
            socket.writeBinaryMessage(Buffer.buffer(frame)).onComplete(ignored -> done.run());
        }

        @Override
        public List<ToMaster> replace(ToMaster message) {
            if (message instanceof ToMaster.StatusUpdates(var updates) && updates.size() > 1) {
                int half = updates.size() / 2;
                return List.of(
                        new ToMaster.StatusUpdates(updates.subList(0, half)),
                        new ToMaster.StatusUpdates(updates.subList(half, updates.size())));
            }
            var error = "Cannot send %s to the master: it has %d bytes (limit %d)."
                    .formatted(
                            message.getClass().getSimpleName(),
                            RecordCodec.cborSize(message),
                            LinkProtocol.FRAME_BYTES_MAX);
            if (message instanceof ToMaster.Register) {
                drop(this, error);
                return List.of();
            }
            LOG.warn("{}", error);
            if (message instanceof ToMaster.FileListing listing) {
                return List.of(new ToMaster.FileListing(listing.requestId(), List.of(), error));
            }
            return message instanceof ToMaster.FileContent content
                    ? List.of(new ToMaster.FileContent(content.requestId(), 0, -1, Blob.EMPTY, error))
                    : List.of();
        }
    }

    /** @param identity what it shows to masters; without one it speaks in clear text */
    MasterLink(
            Vertx vertx,
            KnownMasters masters,
            Duration silence,
            Random jitter,
            Optional<AgentIdentity> identity,
            Listener listener) {
        this.vertx = vertx;
        this.masters = masters;
        this.silence = silence;
        this.jitter = jitter;
        this.listener = listener;
        context = vertx.getOrCreateContext();
        this.identity = identity;
        var options = new WebSocketClientOptions()
                .setConnectTimeout(5_000)
                .setMaxConnections(CONNECTIONS_MAX)
                .setMaxFrameSize(LinkProtocol.FRAME_BYTES_MAX)
                .setMaxMessageSize(LinkProtocol.FRAME_BYTES_MAX);
        identity.ifPresent(held -> {
            options.setVerifyHost(false);
            held.secure(options);
        });
        client = vertx.createWebSocketClient(options);
        unmaskedClient = identity.map(
                any -> vertx.createWebSocketClient(new WebSocketClientOptions(options).setSendUnmaskedFrames(true)));
        watch = new LeaderWatch(vertx, identity, jitter, this::elected);
    }

    void start() {
        context.runOnContext(ignored -> {
            vertx.setPeriodic(checkMillis(), timer -> doubtIfSilent());
            identity.ifPresent(held -> vertx.setPeriodic(RENEWAL_LOOK.toMillis(), timer -> renew(held)));
            dial();
        });
    }

    /** Returns the master that is connected. */
    Optional<Address> master() {
        return Optional.ofNullable(open).map(current -> current.master);
    }

    /** Sends if that connection still stands; a connection that takes up too little is closed. */
    void send(long linkId, ToMaster message) {
        context.runOnContext(ignored -> {
            var current = open;
            if (current != null && current.id == linkId) {
                write(current, message);
            }
        });
    }

    /** Sends a report if a master is connected. */
    void sendIfConnected(ToMaster message) {
        context.runOnContext(ignored -> {
            var current = open;
            if (current != null) {
                write(current, message);
            }
        });
    }

    void close(long linkId, String sentence) {
        context.runOnContext(ignored -> {
            var current = open;
            if (current != null && current.id == linkId) {
                drop(current, sentence);
            }
        });
    }

    @Override
    public void close() {
        context.runOnContext(ignored -> {
            closed = true;
            watch.stop();
            if (open != null) {
                open.socket.close();
            }
            client.close();
            unmaskedClient.ifPresent(WebSocketClient::close);
        });
    }

    /** Adds the leader from ZooKeeper. An open link stays, because the masters report elections themselves. */
    void published(Address leader) {
        masters.published(leader);
        masters.save();
        context.runOnContext(ignored -> {
            if (open == null) {
                elected(leader);
            }
        });
    }

    private void elected(Address leader) {
        var current = open;
        if (current != null) {
            forget(current);
            hangUp(current, "Master %s was elected.".formatted(leader));
        }
        redirected = Optional.of(leader);
        electedAttemptsLeft = ELECTED_ATTEMPTS_MAX;
        failures = 0;
        dial();
    }

    /** Supersedes any attempt that is scheduled or in progress. */
    private void dial() {
        vertx.cancelTimer(dialTimer);
        if (closed || open != null || masters.all().isEmpty()) {
            return;
        }
        var connection = to(nextMaster());
        long start = System.nanoTime();
        connection.socket.connect(toPath(connection.master)).onComplete(result -> {
            if (result.succeeded() || result.cause() instanceof UpgradeRejectedException) {
                connectTimeout.responded();
            } else {
                connectTimeout.failedAfter(System.nanoTime() - start);
            }
            if (connection.id != lastLinkId) {
                if (result.succeeded()) {
                    connection.socket.close();
                }
            } else if (result.succeeded()) {
                connected(connection);
            } else {
                refused(connection.master, result.cause());
            }
        });
    }

    private Address nextMaster() {
        var all = masters.all();
        var master = redirected.orElseGet(() -> all.get(Math.floorMod(next++, all.size())));
        redirected = Optional.empty();
        return master;
    }

    private long checkMillis() {
        return Math.max(10, silence.toMillis() / 20);
    }

    private void dialAfter(long millis) {
        vertx.cancelTimer(dialTimer);
        dialTimer = vertx.setTimer(millis, timer -> dial());
    }

    private Open to(Address master) {
        var socket = client.webSocket();
        var connection = new Open(++lastLinkId, master, socket);
        socket.binaryMessageHandler(bytes -> received(connection, bytes));
        socket.closeHandler(ignored -> lost(connection));
        socket.exceptionHandler(e -> LOG.debug("Connection {} to master {}: {}", connection.id, master, e.toString()));
        return connection;
    }

    private WebSocketConnectOptions toPath(Address master) {
        return new WebSocketConnectOptions()
                .setHost(master.host())
                .setPort(master.port())
                .setURI(PATH)
                .setTimeout(connectTimeout.millis());
    }

    private void renew(AgentIdentity held) {
        if (open != null) {
            held.renewAt(open.master);
        }
    }

    private void connected(Open connection) {
        if (closed) {
            connection.socket.close();
            return;
        }
        LOG.info("Connected to master {} (connection {}).", connection.master, connection.id);
        open = connection;
        electedAttemptsLeft = 0;
        watch.stop();
        listener.opened(connection.id);
        identity.ifPresent(this::renew);
    }

    private void refused(Address master, Throwable e) {
        LOG.debug("Cannot reach master {}: {}", master, e.toString());
        redirected = leader(e);
        if (e instanceof UpgradeRejectedException rejected && rejected.getStatus() == FORBIDDEN) {
            identity.ifPresentOrElse(held -> renewRejected(held, master), () -> exit(master, sentence(rejected)));
            return;
        }
        var distrust = distrust(e);
        if (distrust.isPresent()) {
            var delay = distrust.get() instanceof CertificateExpiredException ? CLOCK_PAUSE : DISTRUST_PAUSE;
            LOG.warn(
                    "The server at {} is not a master of this cluster: {} Trying the next master in {} s.",
                    master,
                    distrust.get().getMessage(),
                    delay.toSeconds());
            dialAfter(delay.toMillis());
        } else if (electedAttemptsLeft > 0 && e instanceof UpgradeRejectedException) {
            electedAttemptsLeft--;
            redirected = redirected.or(() -> Optional.of(master));
            dialAfter(ELECTED_PAUSE_MILLIS);
        } else if (identity.isEmpty() && !(e instanceof IOException || e instanceof UpgradeRejectedException)) {
            askWhy(master);
        } else {
            dialLater();
        }
    }

    /** The master decides whether a certificate has expired, and whether it can still be renewed. */
    private void renewRejected(AgentIdentity held, Address master) {
        held.renewNow(master).onComplete(result -> {
            if (result.cause() instanceof AgentIdentity.RejectedException rejected) {
                exit(master, String.valueOf(rejected.getMessage()));
            } else {
                dialLater();
            }
        });
    }

    private void exit(Address master, String reason) {
        listener.refused("Master %s rejected this agent: %s".formatted(master, reason));
    }

    /**
     * A master that speaks TLS hangs up on clear text without a word. Asked in its own language it says what this agent lacks. Who it is cannot
     * be known, and need not: an agent in clear text believes anybody.
     */
    private void askWhy(Address master) {
        var asking = vertx.createWebSocketClient(
                new WebSocketClientOptions().setSsl(true).setTrustAll(true).setVerifyHost(false));
        asking.connect(toPath(master)).onComplete(answered -> {
            asking.close();
            if (answered.cause() instanceof UpgradeRejectedException) {
                refused(master, answered.cause());
            } else {
                dialLater();
            }
        });
    }

    static String sentence(UpgradeRejectedException rejected) {
        try {
            return new JsonObject(rejected.getBody()).getString("message", "no reason given.");
        } catch (DecodeException | ClassCastException | NullPointerException e) {
            return "no reason given.";
        }
    }

    private static Optional<Throwable> distrust(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return Optional.of(cause);
            }
        }
        return Optional.empty();
    }

    /** A master that does not lead says where the leader is. */
    private static Optional<Address> leader(Throwable e) {
        return e instanceof UpgradeRejectedException rejected && rejected.getStatus() == 307
                ? Optional.ofNullable(rejected.getHeaders().get("Location")).flatMap(MasterLink::location)
                : Optional.empty();
    }

    private static Optional<Address> location(String location) {
        try {
            var uri = URI.create(location);
            return uri.getHost() == null || uri.getPort() < 0
                    ? Optional.empty()
                    : Optional.of(new Address(uri.getHost(), uri.getPort()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private void dialLater() {
        if (!closed) {
            dialAfter(LinkProtocol.RECONNECT
                    .delay(++failures, jitter.nextDouble())
                    .toMillis());
        }
    }

    private void received(Open connection, Buffer bytes) {
        if (open != connection) {
            return;
        }
        connection.heardNanos = System.nanoTime();
        try {
            received(connection, codec.decode(bytes.getBytes()));
        } catch (CodecException e) {
            drop(connection, "The master sent a malformed frame: %s".formatted(e.getMessage()));
        }
    }

    private void received(Open connection, Frame frame) {
        switch (connection.order.receive(frame)) {
            case DELIVER -> {
                if (frame.epoch().isPresent() && frame.message() instanceof ToAgent message) {
                    // A master that leads may still refuse this agent, such as one whose machine is down, for hours.
                    failures = message instanceof ToAgent.Registered ? 0 : failures;
                    deliver(connection, frame.epoch().orElseThrow(), message);
                } else {
                    drop(connection, "The master sent a frame that has no epoch or that only agents may send.");
                }
            }
            case DROP_DUPLICATE -> {}
            case CLOSE_GAP -> drop(connection, "A frame from the master is missing.");
            case CLOSE_VERSION ->
                drop(
                        connection,
                        "The master uses link protocol version %d, but this agent supports versions %d to %d."
                                .formatted(frame.version(), LinkProtocol.VERSION_MIN, LinkProtocol.VERSION));
        }
    }

    private void deliver(Open connection, Epoch epoch, ToAgent message) {
        if (message instanceof ToAgent.Leading leading) {
            connection.capabilities = leading.capabilities();
        }
        if (message instanceof ToAgent.Ping ping) {
            write(connection, new ToMaster.Pong(ping.number(), Optional.of(System.currentTimeMillis())));
            if (!ping.masters().isEmpty()) {
                follow(epoch, ping.masters());
            }
            if (ping.position().isPresent() && !ping.position().equals(connection.position)) {
                connection.position = ping.position();
                toEngine(connection, epoch, new ToAgent.Ping(0, ping.position().get()));
            }
        } else if (message instanceof ToAgent.OpenExec exec) {
            openSession(connection, exec.ticket(), socket -> listener.exec(socket, exec));
        } else if (message instanceof ToAgent.OpenPort port) {
            openSession(connection, port.ticket(), socket -> listener.forward(socket, port));
        } else if (message instanceof ToAgent.ReadFile
                || message instanceof ToAgent.BrowseFiles
                || message instanceof ToAgent.CheckWithdrawals
                || message instanceof ToAgent.ReadMetrics) {
            listener.asked(message, answer -> send(connection.id, answer));
        } else {
            toEngine(connection, epoch, message);
        }
    }

    private void openSession(Open connection, String ticket, Consumer<WebSocketBase> serve) {
        unmaskedClient
                .orElse(client)
                .connect(toPath(connection.master).setURI(ExecFrame.PATH + "?ticket=" + ticket))
                .onSuccess(serve::accept)
                .onFailure(e -> LOG.warn("Cannot connect an exec session to the master: {}", e.toString()));
    }

    private void toEngine(Open connection, Epoch epoch, ToAgent message) {
        if (!listener.said(connection.id, epoch, message)) {
            drop(connection, "The agent is overloaded; the master will resend the message after the agent reconnects.");
        }
    }

    /** The leader lists itself first, because the agent may know it by another name. */
    private void follow(Epoch epoch, List<String> announced) {
        if (masters.update(announced)) {
            Thread.startVirtualThread(masters::save);
        }
        watch.start(epoch, masters.announced().stream().skip(1).toList());
    }

    private void write(Open connection, ToMaster message) {
        var missing = Requirements.missing(message, connection.capabilities);
        if (!missing.isEmpty()) {
            drop(
                    connection,
                    "Cannot send %s: the master lacks the capabilities %s. Upgrade the masters."
                            .formatted(message.getClass().getSimpleName(), missing));
            return;
        }
        if (!connection.sender.send(message)) {
            drop(
                    connection,
                    "The master is reading too slowly: %d messages are queued.".formatted(connection.sender.waiting()));
        }
    }

    private void doubtIfSilent() {
        long now = System.nanoTime();
        long pausedNanos = Math.max(0, now - checkedNanos - TimeUnit.MILLISECONDS.toNanos(2 * checkMillis()));
        checkedNanos = now;
        var current = open;
        if (current == null) {
            return;
        }
        // The master is not to blame for time in which this agent was paused.
        long silentNanos = Math.max(0, now - current.heardNanos - pausedNanos);
        current.heardNanos = now - silentNanos;
        if (silentNanos > silence.toNanos()) {
            drop(current, "No message received from the master for %s.".formatted(silence));
        } else if (silentNanos > silence.toNanos() / DOUBT_PART
                && !asking
                && masters.all().size() > 1) {
            askAnother(current);
        }
    }

    /** Dials another master beside the one that is silent, and goes over to it if it leads. */
    private void askAnother(Open current) {
        var other = nextMaster();
        if (other.equals(current.master)) {
            return; // the next time
        }
        asking = true;
        var connection = to(other);
        connection.socket.connect(toPath(other)).onComplete(answered -> {
            asking = false;
            if (answered.failed()) {
                redirected = leader(answered.cause());
            } else if (open == current) {
                forget(current); // first, or it would be dialled anew
                hangUp(current, "Master %s is the leader.".formatted(other));
                connected(connection);
            } else {
                connection.socket.close(); // it was lost meanwhile, and others are dialled in turn
            }
        });
    }

    private void drop(Open connection, String sentence) {
        hangUp(connection, sentence);
        lost(connection);
    }

    /** Does not wait for the other side: a peer that is cut off never answers. */
    private static void hangUp(Open connection, String sentence) {
        LOG.warn("Closing connection {}: {}", connection.id, sentence);
        var ascii = sentence.replaceAll("[^ -~]", "?");
        connection.socket.close((short) 1000, ascii.substring(0, Math.min(REASON_BYTES_MAX, ascii.length())));
    }

    private void lost(Open connection) {
        if (open == connection) {
            LOG.info("Disconnected from master {} (connection {}).", connection.master, connection.id);
            forget(connection);
            dialLater();
        }
    }

    private void forget(Open connection) {
        connection.sender.clear();
        open = null;
        listener.closed(connection.id);
    }
}
