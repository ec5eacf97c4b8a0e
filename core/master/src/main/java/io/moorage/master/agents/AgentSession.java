package io.moorage.master.agents;

import io.moorage.api.AgentId;
import io.moorage.api.Epoch;
import io.moorage.api.mesh.MeshStatus;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.engine.command.Command;
import io.moorage.link.Frame;
import io.moorage.link.FrameOrder;
import io.moorage.link.FrameSender;
import io.moorage.link.LinkProtocol;
import io.moorage.link.RegistrationCheck;
import io.moorage.link.Requirements;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.previous.PreviousAgents;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.master.peers.ClockOffset;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.ServerWebSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One link, from its first frame to its end. Lives on the event loop of its connection; {@link #send}, {@link #bind} and
 * {@link #close} come from the loop. When the loop's lane is full it stops reading the socket, so nothing is dropped and the
 * agent waits.
 */
final class AgentSession implements FrameSender.Port<ToAgent> {
    private static final Logger LOG = LoggerFactory.getLogger(AgentSession.class);
    private static final RecordCodec<Frame> FRAMES = RecordCodec.cbor(Frame.class);
    private static final short POLICY_VIOLATION = 1008;
    private static final int CLOSE_REASON_BYTES_MAX = 120;

    private enum Stage {
        EXPECTS_HELLO,
        QUEUED,
        EXPECTS_REGISTER,
        AWAITS_ADMISSION,
        REGISTERED
    }

    private final long number;
    private final Epoch epoch;
    private final ServerWebSocket socket;
    private final Optional<String> identity;
    private final AgentLinks links;
    private final Context context;
    private final FrameOrder order = new FrameOrder();
    private final ArrayDeque<Command> stalled = new ArrayDeque<>();
    private final Queue<ToAgent> outbound = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean writing = new AtomicBoolean();
    private final AtomicInteger outboundMessages = new AtomicInteger();
    private final AtomicBoolean closedToLoop = new AtomicBoolean();
    private final FrameSender<ToAgent> sender = new FrameSender<>(this, this::size);
    private long pings;
    private long pingSentNanos;
    private volatile Optional<Duration> clockOffset = Optional.empty();
    private volatile Set<String> capabilities = Set.of();
    private final AgentPulse pulse;
    private volatile boolean quiet;
    private boolean reading = true;
    private boolean ending;
    private String closeReason = "the agent closed the connection";
    private Stage stage = Stage.EXPECTS_HELLO;
    private volatile Optional<AgentId> agentId = Optional.empty();
    private volatile Optional<MeshStatus> meshStatus = Optional.empty();

    AgentSession(long number, Epoch epoch, ServerWebSocket socket, Optional<String> identity, AgentLinks links) {
        this.number = number;
        this.epoch = epoch;
        this.socket = socket;
        this.identity = identity;
        this.links = links;
        this.context = links.vertx().getOrCreateContext();
        this.pulse = new AgentPulse(links.config().pingInterval(), System.nanoTime());
    }

    long number() {
        return number;
    }

    /** Returns whether the agent has missed half of the pings that it may miss. */
    boolean isQuiet() {
        return quiet;
    }

    Optional<AgentId> agentId() {
        return agentId;
    }

    Optional<MeshStatus> meshStatus() {
        return meshStatus;
    }

    Optional<Duration> clockOffset() {
        return clockOffset;
    }

    boolean isRegisteredWith(String capability) {
        return agentId.isPresent() && capabilities.contains(capability);
    }

    String remoteHost() {
        return socket.remoteAddress().hostAddress();
    }

    void start() {
        long timer = links.vertx().setPeriodic(links.config().pingInterval().toMillis(), tick -> keepAlive());
        socket.binaryMessageHandler(this::receive);
        socket.textMessageHandler(text -> violate("Only binary frames are supported."));
        socket.exceptionHandler(this::failed);
        socket.closeHandler(nothing -> {
            links.vertx().cancelTimer(timer);
            sender.clear();
            noteAgentsReason();
            links.closed(this, closeReason);
            if (!ending) {
                pulse.heard(System.nanoTime()); // a dead host closes nothing
            }
            tellLoopOfClose();
        });
    }

    /** Only the close frame tells why an agent that is not registered gave up. */
    private void noteAgentsReason() {
        var reason = socket.closeReason();
        if (!ending && reason != null && !reason.isEmpty()) {
            closeReason = "the agent closed the connection: " + reason.replaceAll("[^ -~]", "?");
            if (agentId.isEmpty()) {
                LOG.info("The agent at {} did not register: {}", socket.remoteAddress(), closeReason);
            }
        }
    }

    /** A frame in pieces that is too large together is dropped by Vert.x, and the link would go on without it. */
    private void failed(Throwable error) {
        pulse.heard(System.nanoTime()); // who resets a connection is there
        if (error instanceof HttpClosedException) {
            closeReason = String.valueOf(error.getMessage());
        } else {
            violate("The connection failed: %s".formatted(error.getMessage()));
        }
    }

    /** The agent of this link is registered from here on. */
    void bind(AgentId id) {
        agentId = Optional.of(id);
        context.runOnContext(nothing -> {
            stage = Stage.REGISTERED;
            if (socket.isClosed()) {
                links.closed(this, closeReason);
                tellLoopOfClose();
            }
        });
    }

    private void tellLoopOfClose() {
        agentId.filter(id -> closedToLoop.compareAndSet(false, true))
                .ifPresent(id -> links.loop().insist(epoch, new Command.AgentLinkClosed(id, number, silence())));
    }

    /** None while it is not listened to. */
    private Duration silence() {
        return reading ? pulse.silence(System.nanoTime()) : Duration.ZERO;
    }

    /** From any thread. What a peer does not read is bounded: beyond it the link is closed. */
    void send(ToAgent message) {
        if (outboundMessages.incrementAndGet() > AgentLinkConfig.OUTBOUND_MESSAGES_MAX) {
            close("The agent is not keeping up: %d messages are queued."
                    .formatted(AgentLinkConfig.OUTBOUND_MESSAGES_MAX));
            return;
        }
        outbound.add(message);
        if (writing.compareAndSet(false, true)) {
            context.runOnContext(nothing -> writeAll());
        }
    }

    /** Acknowledgements that follow one another go as one: each frame is a call of the system at either end. */
    private void writeAll() {
        writing.set(false);
        for (var message = outbound.poll(); message != null; message = outbound.poll()) {
            if (message instanceof ToAgent.Acknowledge first && outbound.peek() instanceof ToAgent.Acknowledge) {
                var several = new ArrayList<>(List.of(first));
                while (several.size() < LinkProtocol.UPDATES_MAX
                        && outbound.peek() instanceof ToAgent.Acknowledge next) {
                    several.add(next);
                    outbound.remove();
                }
                write(new ToAgent.Acknowledgements(several), several.size());
            } else {
                write(message, 1);
            }
        }
    }

    /** Closing the link would not help: the agent would reconnect and be sent the same message. */
    private boolean supported(ToAgent message) {
        var missing = Requirements.missing(message, capabilities);
        if (!missing.isEmpty()) {
            LOG.error(
                    "Cannot send {} to agent '{}': it lacks the capabilities {}. Upgrade the agent.",
                    message.getClass().getSimpleName(),
                    agentId.map(AgentId::value).orElse("unregistered"),
                    missing);
        }
        return missing.isEmpty();
    }

    private void write(ToAgent message, int messages) {
        outboundMessages.addAndGet(-messages);
        if (socket.isClosed() || ending || !supported(message)) {
            return;
        }
        if (message instanceof ToAgent.Named) {
            stage = Stage.EXPECTS_REGISTER;
        }
        if (!sender.send(PreviousAgents.adapt(message, capabilities))) {
            abort("The agent is not keeping up: %d messages are queued.".formatted(sender.waiting()));
        }
    }

    @Override
    public void write(byte[] frame, Runnable done) {
        order.next();
        socket.writeBinaryMessage(Buffer.buffer(frame)).onComplete(written -> {
            if (written.failed()) {
                sender.clear();
            }
            done.run();
        });
    }

    @Override
    public Optional<byte[]> encode(ToAgent message) {
        var frame = new Frame(LinkProtocol.VERSION, order.peek(), order.received(), Optional.of(epoch), message);
        return message instanceof ToAgent.Addresses
                ? Optional.of(links.shared().encode(frame))
                : FRAMES.encodeWithin(frame, LinkProtocol.FRAME_BYTES_MAX);
    }

    private long size(Object message) {
        return message instanceof ToAgent.Addresses addresses
                ? links.shared().bytesOf(addresses).length
                : RecordCodec.cborSize(message);
    }

    /** Closing the link would not help: the agent would reconnect and be sent the same message. */
    @Override
    public List<ToAgent> replace(ToAgent message) {
        if (message instanceof ToAgent.Launch launch && agentId.isPresent()) {
            return new OversizedLaunch(launch, part -> encode(part).isPresent(), this::understand)
                    .split(agentId.orElseThrow(), Instant.now());
        }
        LOG.error(
                "Cannot send {} to agent '{}': it has {} bytes (limit {}).",
                message.getClass().getSimpleName(),
                agentId.map(AgentId::value).orElse("unregistered"),
                RecordCodec.cborSize(message),
                LinkProtocol.FRAME_BYTES_MAX);
        return List.of();
    }

    /** From any thread; after what was sent before. */
    void close(String sentence) {
        context.runOnContext(nothing -> violate(sentence));
    }

    private void violate(String sentence) {
        if (ending) {
            return;
        }
        ending = true;
        closeReason = sentence;
        // The peer may be a host that is dead, whose connection is given up only after a while.
        tellLoopOfClose();
        LOG.info("Closing agent connection {}: {}", number, sentence);
        socket.close(POLICY_VIOLATION, shortened(sentence));
        // A peer that does not read never sees the close; its connection must end all the same.
        links.vertx().setTimer(1_000, timer -> abort(sentence));
    }

    private void abort(String sentence) {
        ending = true;
        closeReason = sentence;
        tellLoopOfClose();
        if (!socket.isClosed()) {
            socket.shutdown(0, java.util.concurrent.TimeUnit.MILLISECONDS);
        }
    }

    private static String shortened(String sentence) {
        return sentence.length() <= CLOSE_REASON_BYTES_MAX ? sentence : sentence.substring(0, CLOSE_REASON_BYTES_MAX);
    }

    private void keepAlive() {
        if (!reading || stage == Stage.QUEUED) {
            // An agent that has to wait would take silence for a dead master, and add a reconnection to the overload.
            send(new ToAgent.Ping(0, List.of()));
        }
        if (!reading || !pulse.isPingDue(System.nanoTime())) {
            return;
        }
        quiet = pulse.missed() >= Math.max(2, links.config().pingsMissedMax() / 2);
        if (pulse.missed() >= links.config().pingsMissedMax()) {
            violate("The agent is not responding: it missed %d pings in a row.".formatted(pulse.missed()));
        } else if (stage == Stage.REGISTERED) {
            pingSentNanos = System.nanoTime();
            send(new ToAgent.Ping(++pings, links.loop().committedPosition()));
        }
    }

    private void receive(Buffer buffer) {
        pulse.heard(System.nanoTime());
        if (ending) {
            return;
        }
        Frame frame;
        try {
            frame = FRAMES.decode(buffer.getBytes());
        } catch (CodecException e) {
            violate("Malformed frame: " + e.getMessage());
            return;
        }
        switch (order.receive(frame)) {
            case DELIVER -> deliver(frame);
            case DROP_DUPLICATE -> {}
            case CLOSE_GAP -> violate("A frame is missing before number %d.".formatted(frame.sequence()));
            case CLOSE_VERSION ->
                violate("Unsupported frame version %d; expected %d to %d."
                        .formatted(frame.version(), LinkProtocol.VERSION_MIN, LinkProtocol.VERSION));
        }
    }

    @SuppressWarnings("NullAway") // what arrives may lack what its record requires; that is checked here
    private void deliver(Frame frame) {
        try {
            switch (frame.message()) {
                case ToMaster message -> understand(message);
                case ToAgent message ->
                    violate("Only a master can send '%s'."
                            .formatted(message.getClass().getSimpleName()));
                case null -> violate("Received a frame without a message.");
            }
        } catch (NullPointerException e) {
            violate("Received a frame with a required field missing.");
        }
    }

    private void understand(ToMaster message) {
        switch (message) {
            case ToMaster.Hello hello -> hello(hello);
            case ToMaster.Register register -> register(register);
            case ToMaster.RegistryBehind behind -> registryBehind(behind);
            case ToMaster.StatusUpdates updates -> updates(updates);
            case ToMaster.ExecutorExited exited ->
                registered(id -> submit(new Command.ExecutorExited(id, number, exited.executor(), exited.exit())));
            case ToMaster.ExecutorMessage sent ->
                registered(id -> submit(new Command.ExecutorMessage(id, number, sent.executor(), sent.data())));
            case ToMaster.LaunchAccepted accepted ->
                registered(id -> submit(new Command.AgentAcceptedLaunch(id, number, accepted)));
            case ToMaster.FrameworkShutDown ended ->
                registered(id -> submit(new Command.AgentShutDownFramework(id, number, ended.frameworkId())));
            case ToMaster.Unregister leaving -> registered(id -> submit(new Command.UnregisterAgent(id, number)));
            case ToMaster.ResolveSecrets request ->
                registered(id ->
                        Thread.startVirtualThread(() -> send(links.secrets().resolve(id, request))));
            case ToMaster.CheckSecrets request ->
                registered(id -> send(links.secrets().versions(id, request)));
            case ToMaster.ReadInput request ->
                registered(id -> new InputRelay(links.loop().published().state(), links.files())
                        .read(id, request)
                        .onSuccess(this::send));
            case ToMaster.ReadBundle request ->
                registered(id -> links.bundles()
                        .ifPresent(bundles -> bundles.read(id, request).onSuccess(this::send)));
            case ToMaster.StoreImage request ->
                registered(id -> links.images()
                        .ifPresent(images -> images.store(id, request).onSuccess(this::send)));
            case ToMaster.OpenRepository request ->
                registered(id -> links.repositories()
                        .ifPresent(opener -> opener.open(id, request).onSuccess(this::send)));
            case ToMaster.ArchiveLog request ->
                registered(id -> links.archive().ifPresent(archive -> archive.rotate(id, request, this::send)));
            case ToMaster.UsageReport report ->
                agentId.flatMap(links.loop().published().state()::agent)
                        .ifPresent(agent -> links.usage().received(agent, report));
            case ToMaster.VolumeReport report ->
                agentId.ifPresent(id -> submit(new Command.AgentReportedVolumes(id, number, report)));
            case ToMaster.ConnectionReport report ->
                agentId.ifPresent(id -> submit(new Command.AgentCountedConnections(id, number, report)));
            case ToMaster.FollowServices request ->
                agentId.ifPresent(id -> submit(new Command.AgentFollowedServices(id, number, request)));
            case ToMaster.MeshReport report -> agentId.ifPresent(id -> meshReport(id, report));
            case ToMaster.CheckIn checkIn ->
                agentId.ifPresent(id -> submit(new Command.AgentCheckedIn(id, number, checkIn.round())));
            case ToMaster.DiskReport report ->
                agentId.ifPresent(id -> submit(new Command.AgentMeasuredDisk(id, number, report.account())));
            case ToMaster.ReclaimReport report ->
                registered(id -> submit(new Command.AgentEstimated(id, number, report.estimate())));
            case ToMaster.WithdrawalsInUse response -> links.withdrawals().received(number, response);
            case ToMaster.Pong pong -> compareClock(pong);
            case ToMaster.FileContent content -> links.files().answered(number, content.requestId(), content);
            case ToMaster.FileListing listing -> links.files().answered(number, listing.requestId(), listing);
        }
    }

    /** Only the latest ping has a known round trip. */
    private void compareClock(ToMaster.Pong pong) {
        if (pings > 0 && pong.number() == pings) {
            var roundTrip = Duration.ofNanos(System.nanoTime() - pingSentNanos);
            clockOffset = pong.clockMillis().flatMap(millis -> ClockOffset.of(millis, Instant.now(), roundTrip));
        }
    }

    private void meshReport(AgentId id, ToMaster.MeshReport report) {
        meshStatus = Optional.of(report.status());
        var self = report.self().observedAt(socket.remoteAddress().hostAddress());
        submit(new Command.AgentReportedMesh(
                id, number, self, report.digest(), links.config().mesh()));
    }

    private void hello(ToMaster.Hello hello) {
        if (stage != Stage.EXPECTS_HELLO) {
            violate("Received a second hello on the same connection.");
            return;
        }
        int spoken = hello.protocolVersion();
        if (spoken < LinkProtocol.VERSION_MIN || spoken > LinkProtocol.VERSION) {
            var sentence =
                    "This master supports protocol versions %d to %d, but the agent uses version %d. Upgrade whichever is older."
                            .formatted(LinkProtocol.VERSION_MIN, LinkProtocol.VERSION, spoken);
            send(new ToAgent.Refused(sentence, true));
            close(sentence);
            return;
        }
        stage = Stage.QUEUED;
        links.registrations().enter(number, () -> context.runOnContext(nothing -> invite()));
    }

    private void invite() {
        leaveQueueLater(10);
        stage = Stage.EXPECTS_REGISTER;
        send(new ToAgent.Leading(
                links.masterVersion(),
                PreviousRelease.advertisedByMaster(),
                Optional.of(links.loop().startPosition()),
                links.archive().isPresent(),
                links.previousDefaults()));
    }

    /** A slow agent loses its place, but a slow loop must not admit more. */
    private void leaveQueueLater(int turns) {
        links.vertx().setTimer(AgentLinkConfig.REGISTRATION_TURN.toMillis(), timer -> {
            if (stage == Stage.AWAITS_ADMISSION && turns > 1) {
                leaveQueueLater(turns - 1);
            } else {
                links.registrations().leave(number);
            }
        });
    }

    private void register(ToMaster.Register register) {
        if (stage != Stage.EXPECTS_REGISTER) {
            violate(
                    "Unexpected registration: an agent must send one hello and one registration, and can only register again once it has an ID.");
            return;
        }
        if (PreviousRelease.isOlder(register.info().capabilities())) {
            // Not fatal, so that the agent keeps serving its tasks until it is upgraded.
            var error = PreviousRelease.tooOld(
                    "Agent '%s'".formatted(register.info().hostname()));
            send(new ToAgent.Refused(error, false));
            close(error);
            return;
        }
        var problem = RegistrationCheck.problem(register);
        if (problem.isPresent()) {
            send(new ToAgent.Refused(problem.get(), true));
            close(problem.get());
            return;
        }
        capabilities = register.info().capabilities();
        stage = Stage.AWAITS_ADMISSION;
        submit(new Command.RegisterAgent(number, register, identity));
    }

    private void registryBehind(ToMaster.RegistryBehind behind) {
        if (stage != Stage.EXPECTS_REGISTER) {
            violate("Unexpected report: an agent can only send it in place of its registration.");
            return;
        }
        stage = Stage.AWAITS_ADMISSION;
        submit(new Command.AgentIsAhead(Objects.requireNonNull(behind.agentId()), number, identity));
    }

    private void updates(ToMaster.StatusUpdates updates) {
        if (updates.updates().size() > LinkProtocol.UPDATES_MAX) {
            violate("Too many updates in one frame: %d (limit %d)."
                    .formatted(updates.updates().size(), LinkProtocol.UPDATES_MAX));
            return;
        }
        updates.updates().forEach(RegistrationCheck::complete);
        registered(id -> submit(new Command.AgentUpdates(id, number, updates)));
    }

    private void registered(java.util.function.Consumer<AgentId> action) {
        agentId.ifPresentOrElse(action, () -> violate("The agent must register before sending other messages."));
    }

    private void submit(Command command) {
        if (!stalled.isEmpty() || !links.loop().offer(epoch, command)) {
            stalled.add(command);
            stall();
        }
    }

    private void stall() {
        if (reading) {
            reading = false;
            socket.pause();
            links.loop().whenRoom(() -> context.runOnContext(nothing -> retry()));
        }
    }

    private void retry() {
        while (!stalled.isEmpty() && links.loop().offer(epoch, stalled.peek())) {
            stalled.remove();
        }
        reading = true;
        pulse.heard(System.nanoTime());
        if (stalled.isEmpty()) {
            socket.resume();
        } else {
            stall();
        }
    }
}
