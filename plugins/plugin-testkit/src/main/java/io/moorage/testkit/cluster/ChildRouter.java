package io.moorage.testkit.cluster;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.simulation.SimCluster;
import io.moorage.workload.http.Answer;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Plays the master's part in operators' calls about their children, and in calls to hosted kinds and the native API. */
final class ChildRouter {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration COMMAND_TIME = Duration.ofMillis(20);
    private static final Duration API_TIME = Duration.ofMillis(2);

    private final SimCluster cluster;
    private final Map<PluginId, WatchedFactory> plugins;
    private final Supplier<List<RunningTask>> tasks;
    private BiFunction<RunningTask, List<String>, CommandResult> commands = (task, command) -> new CommandResult(0, "");
    private Function<Request, Optional<Response>> api = request -> Optional.empty();
    private boolean trusted;

    ChildRouter(SimCluster cluster, Map<PluginId, WatchedFactory> plugins, Supplier<List<RunningTask>> tasks) {
        this.cluster = cluster;
        this.plugins = plugins;
        this.tasks = tasks;
    }

    void runCommandsWith(BiFunction<RunningTask, List<String>, CommandResult> function) {
        commands = function;
    }

    void serveApiWith(Function<Request, Optional<Response>> function) {
        api = function;
    }

    void trust() {
        trusted = true;
    }

    /** Returns the plugin that serves a path. */
    Optional<PluginId> server(String path) {
        return plugins.entrySet().stream()
                .filter(plugin -> plugin.getValue().describe().servedPaths().stream()
                        .anyMatch(prefix -> (path + "/").startsWith(prefix + "/")))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Performs a call, or returns false if it is not about a child. */
    boolean perform(IoCall call, Consumer<IoEvent> results) {
        if (call instanceof IoCall.CallChild child) {
            send(
                    child.kind(),
                    child.toRequest(trusted),
                    response -> results.accept(new IoEvent.HttpResponded(child.id(), response)));
        } else if (call instanceof IoCall.CallKind(var id, var request)
                && server(request.path()).isPresent()) {
            sendToKind(id, request, results);
            return true;
        } else if (call instanceof IoCall.CallApi(var id, var request)) {
            if (request.path().startsWith(SchedulerDescription.WORKLOADS_PATH + "/")
                    && server(request.path()).isPresent()) {
                sendToKind(id, request, results);
            } else {
                cluster.world().after(API_TIME, () -> {
                    var response = api.apply(request).orElseGet(() -> message(404, "Path not found."));
                    results.accept(new IoEvent.HttpResponded(id, response));
                });
            }
            return true;
        } else if (call instanceof IoCall.RunInChild run) {
            send(
                    run.kind(),
                    run.toRequest(),
                    response -> cluster.world()
                            .after(
                                    COMMAND_TIME,
                                    () -> results.accept(new IoEvent.HttpResponded(
                                            run.id(), response.status() == 204 ? execute(run) : response))));
        }
        return call instanceof IoCall.CallChild || call instanceof IoCall.RunInChild;
    }

    private void sendToKind(String id, Request request, Consumer<IoEvent> results) {
        var kind = request.path().substring(SchedulerDescription.WORKLOADS_PATH.length() + 1);
        send(kind, request, response -> results.accept(new IoEvent.HttpResponded(id, response)));
    }

    private void send(String kind, Request request, Consumer<Response> onResponse) {
        var answered = new AtomicBoolean();
        Consumer<Response> once = response -> {
            if (!answered.getAndSet(true)) {
                onResponse.accept(response);
            }
        };
        var server = server(SchedulerDescription.WORKLOADS_PATH + "/" + kind);
        if (server.isEmpty()) {
            once.accept(message(501, "No plugin serves the kind '%s'. Add it with @WithKinds.".formatted(kind)));
        } else if (cluster.request(server.get(), request, once)) {
            cluster.world().after(TIMEOUT, () -> once.accept(message(504, "Its plugin did not respond.")));
        } else {
            once.accept(message(503, "Its plugin is not running."));
        }
    }

    private Response execute(IoCall.RunInChild run) {
        return tasks.get().stream()
                .filter(task -> task.info().taskId().equals(run.task()))
                .findFirst()
                .map(task -> commands.apply(task, run.command()))
                .map(result -> Answer.json(
                        200,
                        JsonText.object()
                                .put("exitCode", result.exitCode())
                                .put("output", result.output())
                                .put("error", "")))
                .orElseGet(() -> message(503, "The task is not running."));
    }

    private static Response message(int status, String text) {
        return Answer.message(status, text);
    }
}
