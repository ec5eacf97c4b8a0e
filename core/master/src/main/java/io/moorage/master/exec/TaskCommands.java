package io.moorage.master.exec;

import io.moorage.api.TaskKey;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.Response;
import io.moorage.link.ExecFrame;
import io.moorage.link.ToAgent;
import io.moorage.master.agents.AgentLinks;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.ExecPolicy;
import io.moorage.master.server.MasterContext;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketBase;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Runs operators' commands in tasks, as exec sessions whose client is the master. Thread-safe. */
public final class TaskCommands {
    private static final int CHECK_MILLIS = 500;

    private final MasterContext master;
    private final AgentLinks agents;
    private final ExecRelays relays;

    /** The last command of each task. The next one waits for it, also if the plugin has restarted in between. */
    private final Map<TaskKey, CompletableFuture<Response>> last = new ConcurrentHashMap<>();

    TaskCommands(MasterContext master, AgentLinks agents, ExecRelays relays) {
        this.master = master;
        this.agents = agents;
        this.relays = relays;
    }

    /** Returns the response that {@link IoCall.RunInChild} describes. */
    public CompletableFuture<Response> run(TaskKey task, IoCall.RunInChild call) {
        var result = new CompletableFuture<Response>();
        var previous = last.put(task, result);
        var unusedCleanup = result.thenRun(() -> last.remove(task, result));
        var unusedStart = (previous == null ? CompletableFuture.completedFuture(null) : previous)
                .thenRun(() -> master.vertx().runOnContext(nothing -> start(task, call, result)));
        return result;
    }

    private void start(TaskKey key, IoCall.RunInChild call, CompletableFuture<Response> result) {
        var published = master.loop().published();
        var state = published.state();
        var agent = state.live()
                .framework(key.frameworkId())
                .map(framework -> framework.tasks().get(key.taskId()))
                .flatMap(state::agent);
        var task = agent.map(live -> live.tasks().get(key))
                .filter(live -> !live.latest().terminal());
        var framework = state.decided().framework(key.frameworkId());
        if (!published.leads() || task.isEmpty() || framework.isEmpty()) {
            result.complete(Answer.message(503, "The task is not running, or its agent is not connected."));
            return;
        }
        var container = new ExecPolicy.Container(
                framework.get().info(),
                framework.get().plugin(),
                Optional.of(task.get().role()),
                ExecPolicy.user(task.get().info()));
        var denial = master.authority().execDenial(Caller.of(call.caller()), container, key);
        if (denial.isPresent()) {
            result.complete(Answer.message(
                    403, "The workload's submitter may not run commands in this task: %s.".formatted(denial.get())));
            return;
        }
        limit(call.timeout(), result);
        var ticket = relays.issue(
                socket -> collect(socket, result),
                () -> result.complete(Answer.message(504, "Timed out waiting for the agent.")));
        var request = new ExecRequest(call.command(), new TreeMap<>(), Optional.empty());
        if (!agents.sendIfConnected(agent.orElseThrow().id(), new ToAgent.OpenExec(ticket, key, request))) {
            result.complete(Answer.message(503, "The agent is not connected."));
        }
    }

    private void limit(Duration timeout, CompletableFuture<Response> result) {
        var vertx = master.vertx();
        long deadline = vertx.setTimer(
                timeout.toMillis(),
                timer -> result.complete(
                        Answer.message(504, "The command did not finish within %d s.".formatted(timeout.toSeconds()))));
        long check = vertx.setPeriodic(CHECK_MILLIS, timer -> {
            if (!master.loop().published().leads()) {
                result.complete(Answer.message(503, "This master is no longer the leader."));
            }
        });
        var unused = result.thenRun(() -> {
            vertx.cancelTimer(deadline);
            vertx.cancelTimer(check);
        });
    }

    /** The agent kills the command when the socket closes. */
    private static void collect(WebSocketBase socket, CompletableFuture<Response> result) {
        var output = new ByteArrayOutputStream();
        var error = new ByteArrayOutputStream();
        Consumer<ExecFrame.Type> send = type ->
                socket.writeBinaryMessage(Buffer.buffer(ExecFrame.of(type).encode()));
        socket.exceptionHandler(failure -> socket.close());
        socket.closeHandler(nothing -> result.complete(Answer.message(503, "The agent closed the connection.")));
        socket.binaryMessageHandler(message -> {
            var frame = ExecFrame.decode(message.getBytes());
            switch (frame.type()) {
                case STARTED -> send.accept(ExecFrame.Type.STDIN);
                case HEARTBEAT -> send.accept(ExecFrame.Type.HEARTBEAT);
                case STDOUT, STDERR -> {
                    boolean standard = frame.type() == ExecFrame.Type.STDOUT;
                    var kept = standard ? output : error;
                    int room = (standard ? IoCall.RunInChild.OUTPUT_BYTES_MAX : IoCall.RunInChild.TEXT_BYTES_MAX)
                            - kept.size();
                    kept.write(
                            frame.payload().toBytes(),
                            0,
                            Math.min(room, frame.payload().length()));
                    send.accept(ExecFrame.Type.ACK);
                }
                case EXIT ->
                    result.complete(Answer.json(
                            200,
                            JsonText.object()
                                    .put(
                                            "exitCode",
                                            Byte.toUnsignedInt(frame.payload().toBytes()[0]))
                                    .put("output", output.toString(StandardCharsets.UTF_8))
                                    .put("error", error.toString(StandardCharsets.UTF_8))));
                case ERROR ->
                    result.complete(Answer.message(502, frame.payload().toUtf8()));
                case ACK, STDIN, RESIZE -> {}
            }
        });
        var unused = result.thenRun(socket::close);
    }
}
