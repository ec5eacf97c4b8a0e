package io.moorage.benchmarks.cluster;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.codec.RecordCodec;
import io.moorage.link.Capabilities;
import io.moorage.link.Frame;
import io.moorage.link.FrameOrder;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.link.ToMaster.ReportedTask;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * A simulated agent at the end of a real link: it answers as a real one does, but starts nothing. Its tasks end when they are killed or
 * {@link #endTasks} is called, or else as soon as it is acknowledged that they run.
 */
public final class LinkedAgent implements AutoCloseable, WebSocket.Listener {
    private static final RecordCodec<Frame> FRAMES = RecordCodec.cbor(Frame.class);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** What becomes of tasks here. Called on threads of the client. */
    public interface Watcher {
        void launched(TaskId taskId, Instant at);

        void over(TaskId taskId);

        /** Whether tasks go on until something ends them. */
        default boolean goOn() {
            return false;
        }

        /** Sees each message before the agent handles it. */
        default void received(ToAgent message) {}
    }

    private final String hostname;
    private final Resources resources;
    private final Watcher watcher;
    private final List<ReportedTask> had;
    private final FrameOrder order = new FrameOrder();
    private final Map<TaskId, TaskState> tasks = new HashMap<>();
    private final ByteArrayOutputStream partial = new ByteArrayOutputStream();
    private final CompletableFuture<AgentId> registered = new CompletableFuture<>();
    private final Optional<AgentId> knownId;
    private CompletableFuture<WebSocket> sent = new CompletableFuture<>();
    private final CompletableFuture<WebSocket> socket = sent;

    private LinkedAgent(
            String hostname, Resources resources, Watcher watcher, List<ReportedTask> had, Optional<AgentId> knownId) {
        this.hostname = hostname;
        this.resources = resources;
        this.watcher = watcher;
        this.had = had;
        this.knownId = knownId;
    }

    /** Returns once it is admitted. */
    public static LinkedAgent connect(
            HttpClient client, Endpoint master, String hostname, Resources resources, Watcher watcher) {
        return connect(client, master, hostname, resources, watcher, List.of());
    }

    /** The same, with tasks that run there already. */
    public static LinkedAgent connect(
            HttpClient client,
            Endpoint master,
            String hostname,
            Resources resources,
            Watcher watcher,
            List<ReportedTask> had) {
        return new LinkedAgent(hostname, resources, watcher, had, Optional.empty()).register(client, master);
    }

    /** Registers with another master, under the same id and with the tasks that it had at first. */
    public LinkedAgent reconnect(HttpClient client, Endpoint master) {
        close();
        return new LinkedAgent(hostname, resources, watcher, had, Optional.of(registered.join()))
                .register(client, master);
    }

    private LinkedAgent register(HttpClient client, Endpoint master) {
        var link = URI.create(master.url().replaceFirst("http", "ws") + "/moorage/v1/agent");
        socket.complete(client.newWebSocketBuilder().buildAsync(link, this).join());
        say(new ToMaster.Hello(LinkProtocol.VERSION, "bench"));
        registered.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
        return this;
    }

    @Override
    public CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
        var bytes = new byte[data.remaining()];
        data.get(bytes);
        partial.writeBytes(bytes);
        if (last) {
            hear(partial.toByteArray());
            partial.reset();
        }
        from.request(1);
        return CompletableFuture.completedStage(from);
    }

    private void hear(byte[] bytes) {
        try {
            var at = Instant.now();
            var frame = FRAMES.decode(bytes);
            synchronized (this) {
                order.receive(frame);
                answer((ToAgent) frame.message(), at);
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private void list(Optional<AgentId> named) {
        say(new ToMaster.Register(
                named,
                Optional.empty(),
                "bench",
                new AgentInfo(
                        hostname,
                        "127.0.0.1",
                        1,
                        resources,
                        new TreeMap<>(),
                        "bench",
                        Optional.empty(),
                        Capabilities.AGENT),
                1,
                Resources.NONE,
                Optional.empty(),
                had,
                List.of(),
                Optional.empty()));
    }

    private void answer(ToAgent message, Instant at) {
        watcher.received(message);
        switch (message) {
            case ToAgent.Leading leading -> list(knownId);
            case ToAgent.Named named -> list(Optional.of(named.agentId()));
            case ToAgent.Registered admitted -> registered.complete(admitted.agentId());
            case ToAgent.Refused refused -> registered.completeExceptionally(new IOException(refused.sentence()));
            case ToAgent.Launch launch -> launch(launch, at);
            case ToAgent.Acknowledge acknowledge -> acknowledged(List.of(acknowledge));
            case ToAgent.Acknowledgements several -> acknowledged(several.all());
            case ToAgent.Ping ping -> say(new ToMaster.Pong(ping.number(), Optional.empty()));
            case ToAgent.ShutdownFramework shutdown -> say(new ToMaster.FrameworkShutDown(shutdown.frameworkId()));
            case ToAgent.Converted converted -> {}
            case ToAgent.Drain drain -> {}
            case ToAgent.MarkedGone gone -> {}
            case ToAgent.Kill kill -> kill(kill);
            case ToAgent.RepeatUpdates repeat -> {}
            case ToAgent.ShutdownExecutor shutdown -> {}
            case ToAgent.MessageExecutor forExecutor -> {}
            case ToAgent.ReadFile read -> {}
            case ToAgent.SecretValues values -> {}
            case ToAgent.SecretVersions versions -> {}
            case ToAgent.InputData data -> {}
            case ToAgent.ReadMetrics read -> {}
            case ToAgent.Addresses addresses -> {}
            case ToAgent.Protection protection -> {}
            case ToAgent.CheckedIn response -> {}
            case ToAgent.MeshPeers peers -> {}
            case ToAgent.RepositoryAccess access -> {}
            case ToAgent.CopyStore order -> {}
            case ToAgent.MissingParts parts -> {}
            case ToAgent.LogArchived archived -> {}
            case ToAgent.VolumeOrders orders -> {}
            case ToAgent.DeleteVolumeCopy delete -> {}
            case ToAgent.CheckWithdrawals check -> say(check.response(withdrawal -> false));
            case ToAgent.SignalTask signal -> {}
            case ToAgent.OpenExec exec -> {}
            case ToAgent.OpenPort port -> {}
            case ToAgent.BrowseFiles browse -> {}
        }
    }

    private void launch(ToAgent.Launch launch, Instant at) {
        var ids = launch.tasks().stream().map(task -> task.taskId()).toList();
        ids.forEach(id -> watcher.launched(id, at));
        say(new ToMaster.LaunchAccepted(launch.frameworkId(), ids));
        tell(launch.frameworkId(), ids, TaskState.TASK_RUNNING);
    }

    /** All that run, as if by themselves. They are of that framework. */
    public synchronized void endTasks(FrameworkId frameworkId) {
        var running = tasks.entrySet().stream()
                .filter(task -> task.getValue() == TaskState.TASK_RUNNING)
                .map(Map.Entry::getKey)
                .toList();
        if (!running.isEmpty()) {
            tell(frameworkId, running, TaskState.TASK_FINISHED);
        }
    }

    /** Reports the result of a running task's health check. */
    public void reportHealth(FrameworkId frameworkId, TaskId id, boolean healthy) {
        var status = status(id, TaskState.TASK_RUNNING, Optional.of(healthy));
        say(new ToMaster.StatusUpdates(List.of(new ToMaster.StatusUpdate(frameworkId, status, status.state()))));
    }

    private void kill(ToAgent.Kill kill) {
        if (tasks.get(kill.taskId()) == TaskState.TASK_RUNNING) {
            tell(kill.frameworkId(), List.of(kill.taskId()), TaskState.TASK_KILLED);
        }
    }

    private void acknowledged(List<ToAgent.Acknowledge> acknowledgements) {
        var running = new ArrayList<TaskId>();
        for (var one : acknowledgements) {
            if (tasks.get(one.taskId()) == TaskState.TASK_RUNNING) {
                if (!watcher.goOn()) {
                    running.add(one.taskId());
                }
            } else if (tasks.remove(one.taskId()) != null) {
                watcher.over(one.taskId());
            }
        }
        if (!running.isEmpty()) {
            tell(acknowledgements.getFirst().frameworkId(), running, TaskState.TASK_FINISHED);
        }
    }

    private void tell(FrameworkId frameworkId, List<TaskId> ids, TaskState state) {
        for (int from = 0; from < ids.size(); from += LinkProtocol.UPDATES_MAX) {
            var some = ids.subList(from, Math.min(ids.size(), from + LinkProtocol.UPDATES_MAX));
            some.forEach(id -> tasks.put(id, state));
            say(new ToMaster.StatusUpdates(some.stream()
                    .map(id -> new ToMaster.StatusUpdate(frameworkId, status(id, state, Optional.empty()), state))
                    .toList()));
        }
    }

    private TaskStatus status(TaskId id, TaskState state, Optional<Boolean> healthy) {
        return new TaskStatus(
                id,
                state,
                StatusSource.EXECUTOR,
                Optional.empty(),
                "",
                Optional.of(registered.join()),
                Instant.now(),
                Optional.of(new StatusUuid(UUID.randomUUID().toString())),
                healthy,
                state.terminal() ? Optional.of(new ExitStatus.Exited(0)) : Optional.empty());
    }

    /** A socket takes one message at a time. */
    public synchronized void say(ToMaster message) {
        var bytes = FRAMES.encode(
                new Frame(LinkProtocol.VERSION, order.next(), order.received(), Optional.empty(), message));
        sent = sent.thenCompose(ready -> ready.sendBinary(ByteBuffer.wrap(bytes), true));
    }

    @Override
    public void close() {
        socket.join().abort();
    }
}
