package io.moorage.benchmarks.scale;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Blob;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.link.Frame;
import io.moorage.link.FrameOrder;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketConnectOptions;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * An agent that starts nothing, has empty logs and reports no usage. It reports each task as running, and then as healthy if it has a check. Like a real agent, it keeps a
 * status until that is acknowledged, and reconnects with its tasks after a growing, random pause.
 */
final class SimulatedAgent {
    private static final RecordCodec<Frame> FRAMES = RecordCodec.cbor(Frame.class);

    private final Fleet fleet;
    private final AgentInfo info;

    /** The launches stay encoded, so that this process's collector takes little of the CPUs. */
    private final List<byte[]> launches = new ArrayList<>();

    private final Map<TaskId, Phase> tasks = new HashMap<>();
    private final Map<TaskId, ToMaster.StatusUpdate> unacknowledged = new LinkedHashMap<>();
    private FrameOrder order = new FrameOrder();
    private Duration pause = LinkProtocol.RECONNECT.first();
    private @Nullable WebSocket socket;
    private boolean registered;
    private int port;
    private volatile Optional<AgentId> id = Optional.empty();
    private volatile boolean lost;

    private enum Phase {
        STARTING,
        STARTING_WITH_CHECK,
        CHECKING,
        RUNNING,
        KILLED
    }

    SimulatedAgent(Fleet fleet, AgentInfo info) {
        this.fleet = fleet;
        this.info = info;
        port = fleet.masters.getFirst().port();
    }

    AgentId id() {
        return id.orElseThrow();
    }

    /** Ends the agent and its tasks. May be called from any thread. */
    void lose() {
        lost = true;
        fleet.vertx.runOnContext(now -> {
            fleet.running.addAndGet(-tasks.values().stream()
                    .filter(phase -> phase == Phase.RUNNING)
                    .count());
            tasks.clear();
            if (socket != null) {
                socket.close();
            }
        });
    }

    void dial() {
        if (lost) {
            return;
        }
        var options =
                new WebSocketConnectOptions().setHost("127.0.0.1").setPort(port).setURI("/moorage/v1/agent");
        fleet.client
                .connect(options)
                .onSuccess(this::opened)
                .onFailure(fleet::failed)
                .onFailure(this::dialLater);
    }

    private void opened(WebSocket opened) {
        socket = opened;
        order = new FrameOrder();
        opened.binaryMessageHandler(this::receive);
        opened.exceptionHandler(fleet::failed);
        opened.closeHandler(closed -> {
            socket = null;
            if (registered) {
                registered = false;
                fleet.connected.decrementAndGet();
            }
            dialLater(null);
        });
        send(new ToMaster.Hello(LinkProtocol.VERSION, "bench"));
    }

    private void dialLater(@Nullable Throwable cause) {
        if (lost) {
            return;
        }
        var random = ThreadLocalRandom.current();
        port = cause instanceof UpgradeRejectedException rejected && rejected.getStatus() == 307
                ? URI.create(rejected.getHeaders().get("Location")).getPort()
                : fleet.masters.get(random.nextInt(fleet.masters.size())).port();
        fleet.vertx.setTimer((long) (pause.toMillis() * (0.5 + random.nextDouble() / 2)), due -> dial());
        pause = LinkProtocol.RECONNECT.after(pause);
    }

    private void receive(Buffer buffer) {
        if (lost) {
            return;
        }
        var bytes = buffer.getBytes();
        var frame = decode(bytes);
        order.receive(frame);
        switch (frame.message()) {
            case ToAgent.Leading leading -> register();
            case ToAgent.Named named -> {
                id = Optional.of(named.agentId());
                register();
            }
            case ToAgent.Registered admitted -> {
                registered = true;
                pause = LinkProtocol.RECONNECT.first();
                fleet.connected.incrementAndGet();
                report(List.copyOf(unacknowledged.values()));
            }
            case ToAgent.Launch launch -> launch(launch, bytes);
            case ToAgent.Acknowledge one -> acknowledged(List.of(one));
            case ToAgent.Acknowledgements several -> acknowledged(several.all());
            case ToAgent.RepeatUpdates repeat -> report(List.copyOf(unacknowledged.values()));
            case ToAgent.Kill kill -> kill(kill);
            case ToAgent.Ping ping -> send(new ToMaster.Pong(ping.number(), Optional.empty()));
            case ToAgent.CheckWithdrawals check -> send(check.response(withdrawal -> false));
            case ToAgent.Addresses addresses -> fleet.addressBytes.addAndGet(bytes.length);
            case ToAgent.ReadFile read -> send(new ToMaster.FileContent(read.requestId(), 0, 0, Blob.EMPTY, ""));
            default -> {}
        }
    }

    private static Frame decode(byte[] bytes) {
        try {
            return FRAMES.decode(bytes);
        } catch (CodecException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void register() {
        var reported = new ArrayList<ToMaster.ReportedTask>();
        for (var bytes : launches) {
            var launch = (ToAgent.Launch) decode(bytes).message();
            for (var task : launch.tasks()) {
                var phase = tasks.get(task.taskId());
                if (phase != null) {
                    var state = phase == Phase.KILLED ? TaskState.TASK_KILLED : TaskState.TASK_RUNNING;
                    var status = status(task.taskId(), state, task.healthCheck().map(check -> true), Optional.empty());
                    reported.add(new ToMaster.ReportedTask(
                            launch.frameworkId(),
                            task,
                            state,
                            launch.terms().role(),
                            Optional.of(status),
                            Optional.of(status.timestamp())));
                }
            }
        }
        send(new ToMaster.Register(
                id,
                Optional.empty(),
                "bench",
                info,
                1,
                Resources.NONE,
                Optional.empty(),
                reported,
                List.of(),
                Optional.empty()));
    }

    private void launch(ToAgent.Launch launch, byte[] bytes) {
        launches.add(bytes);
        var updates = new ArrayList<ToMaster.StatusUpdate>();
        for (var task : launch.tasks()) {
            tasks.put(task.taskId(), task.healthCheck().isPresent() ? Phase.STARTING_WITH_CHECK : Phase.STARTING);
            updates.add(update(launch.frameworkId(), task.taskId(), TaskState.TASK_RUNNING, Optional.empty()));
        }
        fleet.launched.addAndGet(updates.size());
        send(new ToMaster.LaunchAccepted(
                launch.frameworkId(),
                updates.stream().map(update -> update.status().taskId()).toList()));
        report(updates);
    }

    private void kill(ToAgent.Kill kill) {
        var phase = tasks.get(kill.taskId());
        if (phase != null && phase != Phase.KILLED) {
            tasks.put(kill.taskId(), Phase.KILLED);
            fleet.killed.incrementAndGet();
            if (phase == Phase.RUNNING) {
                fleet.running.decrementAndGet();
            }
            report(List.of(update(kill.frameworkId(), kill.taskId(), TaskState.TASK_KILLED, Optional.empty())));
        }
    }

    private void acknowledged(List<ToAgent.Acknowledge> acknowledgements) {
        var next = new ArrayList<ToMaster.StatusUpdate>();
        for (var one : acknowledgements) {
            var id = one.taskId();
            var waiting = unacknowledged.get(id);
            if (waiting == null || !waiting.status().uuid().orElseThrow().equals(one.uuid())) {
                continue;
            }
            unacknowledged.remove(id);
            switch (tasks.getOrDefault(id, Phase.KILLED)) {
                case STARTING_WITH_CHECK -> {
                    tasks.put(id, Phase.CHECKING);
                    next.add(update(one.frameworkId(), id, TaskState.TASK_RUNNING, Optional.of(true)));
                }
                case STARTING, CHECKING -> {
                    tasks.put(id, Phase.RUNNING);
                    fleet.running.incrementAndGet();
                }
                case KILLED -> tasks.remove(id);
                case RUNNING -> {}
            }
        }
        report(next);
    }

    private ToMaster.StatusUpdate update(
            FrameworkId framework, TaskId task, TaskState state, Optional<Boolean> healthy) {
        var random = ThreadLocalRandom.current();
        var uuid = new StatusUuid(new UUID(random.nextLong(), random.nextLong()).toString());
        var update = new ToMaster.StatusUpdate(framework, status(task, state, healthy, Optional.of(uuid)), state);
        unacknowledged.put(task, update);
        return update;
    }

    private TaskStatus status(TaskId task, TaskState state, Optional<Boolean> healthy, Optional<StatusUuid> uuid) {
        return new TaskStatus(
                task,
                state,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                id,
                Instant.now(),
                uuid,
                healthy,
                Optional.empty());
    }

    private void report(List<ToMaster.StatusUpdate> updates) {
        for (int from = 0; from < updates.size(); from += LinkProtocol.UPDATES_MAX) {
            send(new ToMaster.StatusUpdates(
                    updates.subList(from, Math.min(updates.size(), from + LinkProtocol.UPDATES_MAX))));
        }
    }

    private void send(ToMaster message) {
        if (socket != null) {
            var frame = new Frame(LinkProtocol.VERSION, order.next(), order.received(), Optional.empty(), message);
            socket.writeBinaryMessage(Buffer.buffer(FRAMES.encode(frame)));
        }
    }
}
