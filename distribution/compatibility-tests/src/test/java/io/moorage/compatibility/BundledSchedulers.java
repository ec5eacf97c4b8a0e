package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.CheckStatus;
import io.moorage.api.Resources;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.Value;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.importers.OlderKind;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.engines.EnginesSchedulerFactory;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.testkit.SchedulerHost;
import io.moorage.testkit.SimTask;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The bundled schedulers, each on its own simulated master. Tasks never exit, except init containers. */
final class BundledSchedulers {
    private final Map<String, SchedulerHost> hosts = new HashMap<>();

    /** Only this master runs task groups. Unlike the others, it reports no health, so a pod's deployment may not finish. */
    private final SimulatedCluster pods = SimulatedCluster.hosting(new ServiceSchedulerFactory(), 1);

    private final Set<String> initContainers = new HashSet<>();

    /** Submits a definition to the route that {@code moor run} uses for it, and starts a run if it has a schedule. */
    void start(Definition definition) {
        var kind = kind(definition);
        var json = definition.json();
        if (kind.equals("pod")) {
            pods.addAgent("node" + pods.agents().size());
            json.path("containers").forEachEntry(this::noteInit);
            json.path("containers")
                    .forEach(container -> noteInit(container.path("name").asText(), container));
        }
        var destination = json.path("notify").isTextual() ? json.path("notify") : json.at("/notify/url");
        if (json.has("notify")) {
            host(kind).grantNotifications(destination.isTextual() ? destination.asText() : "https://chat.example.org");
        }
        if (OlderKind.of(definition).isEmpty()) {
            put(definition, "");
        } else if (definition.has(Definition.Trait.STORED_ONLY)) {
            send(
                    kind,
                    "PUT",
                    "/moorage/v1/batch/_stored/" + definition.id(),
                    json.deepCopy().without("kind"));
        } else if (definition.has(Definition.Trait.UPLOADS_FILES)) {
            send(kind, "POST", path(kind), json);
        } else {
            send(
                    kind,
                    "POST",
                    Map.of("service", "/v2/apps", "pod", "/v2/pods").getOrDefault(kind, "/v1/scheduler/iso8601"),
                    json);
        }
        if (kind.equals("cron")) {
            assertThat(host(kind)
                            .request("PUT", "/v1/scheduler/job/" + definition.id(), "")
                            .status())
                    .isBetween(200, 204);
        }
    }

    JsonNode put(Definition definition, String query) {
        var kind = kind(definition);
        return kind.equals("pod")
                ? send(kind, "PUT", path("service") + "?force=true&" + query, definition.json())
                : send(kind, "PUT", path(kind) + "?" + query, definition.json());
    }

    JsonNode describe(Definition definition) {
        var kind = kind(definition);
        var path = "%s/%s?view=definition".formatted(path(kind), definition.id().replaceFirst("^/", ""));
        return kind.equals("pod") ? pods.get(path).json() : host(kind).get(path);
    }

    private static String kind(Definition definition) {
        return definition.json().has("containers") ? "pod" : definition.kindName();
    }

    private void noteInit(String name, JsonNode container) {
        if (container.path("kind").asText().equals("init")) {
            initContainers.add(name);
        }
    }

    /** Lets tasks start, pass their checks and stop, for less time than any example's time limit. */
    void run() {
        if (!pods.agents().isEmpty()) {
            pods.advance(Duration.ofSeconds(20));
            pods.tasks().stream()
                    .filter(task -> initContainers.contains(task.name()))
                    .forEach(task -> pods.exit(task, 0));
            pods.advance(Duration.ofSeconds(20));
        }
        for (var entry : hosts.entrySet()) {
            var host = entry.getValue();
            for (int round = 0; round < 8; round++) {
                host.settle(entry.getKey().equals("batch") ? 1 : 3);
                host.live().stream()
                        .filter(task -> task.state() == TaskState.TASK_RUNNING && !task.killWanted())
                        .forEach(task -> pass(host, task.info()));
            }
        }
    }

    /** Returns the ports that the proxy opens for the apps. It opens none that is a fixed port of an agent. */
    List<Integer> servicePorts() {
        return host("service").get("/v2/apps").findValues("ports").stream()
                .flatMap(JsonNode::valueStream)
                .map(JsonNode::asInt)
                .filter(port -> port > 0 && port < 31_000)
                .toList();
    }

    /** Recreates the schedulers from their stored state. */
    void restart() {
        hosts.values().forEach(SchedulerHost::restart);
        pods.restartMaster();
    }

    /** Returns the state of every task that was launched, or of a pod's running tasks, by ID. */
    Map<String, TaskState> tasks() {
        var tasks = new TreeMap<String, TaskState>();
        hosts.values()
                .forEach(host -> host.tasks()
                        .forEach(task -> tasks.put(task.info().taskId().value(), task.state())));
        pods.tasks().forEach(task -> tasks.put(task.id(), TaskState.TASK_RUNNING));
        return tasks;
    }

    /** Returns every task that was launched, or a pod's running tasks. */
    Stream<TaskInfo> launched() {
        return Stream.concat(
                hosts.values().stream().flatMap(host -> host.tasks().stream()).map(SimTask::info),
                pods.tasks().stream().map(RunningTask::info));
    }

    private static void pass(SchedulerHost host, TaskInfo task) {
        Optional<CheckStatus> result = task.check().map(check -> switch (CheckStatus.none(check)) {
            case CheckStatus.Command command -> new CheckStatus.Command(Optional.of(0));
            case CheckStatus.Http http -> new CheckStatus.Http(Optional.of(200));
            case CheckStatus.Tcp tcp -> new CheckStatus.Tcp(Optional.of(true));
        });
        host.send(new TaskStatus(
                task.taskId(),
                TaskState.TASK_RUNNING,
                StatusSource.AGENT,
                Optional.empty(),
                "",
                Optional.of(task.agentId()),
                host.now(),
                Optional.empty(),
                task.healthCheck().map(check -> true),
                Optional.empty(),
                Optional.empty(),
                result));
    }

    private JsonNode send(String kind, String method, String path, JsonNode body) {
        if (kind.equals("pod")) {
            pods.advance(Duration.ofSeconds(5));
            var answer = pods.request(method, path, body.toString());
            assertThat(answer.status()).as("%s %s: %s", method, path, answer).isBetween(200, 204);
            return answer.json();
        }
        var response = host(kind).requestExactly(method, path, body.toString());
        assertThat(response.status())
                .as("%s %s: %s", method, path, response.body().toUtf8())
                .isBetween(200, 204);
        return SchedulerHost.json(response);
    }

    private static String path(String kind) {
        return "/moorage/v1/workloads/" + kind;
    }

    private SchedulerHost host(String kind) {
        if (kind.equals("cron") && !hosts.containsKey(kind)) {
            var batch = hostAlone("batch");
            hostAlone(kind).io().serveKinds(request -> {
                var query = request.query().entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue().getFirst())
                        .collect(Collectors.joining("&"));
                return Optional.of(batch.requestExactly(
                        request.method(),
                        request.path() + "?" + query,
                        request.body().toUtf8()));
            });
        }
        return hostAlone(kind);
    }

    private SchedulerHost hostAlone(String kind) {
        return hosts.computeIfAbsent(kind, name -> {
            var host = new SchedulerHost(
                    switch (name) {
                        case "service" -> new ServiceSchedulerFactory();
                        case "cron" -> new CronSchedulerFactory();
                        case "batch" -> new BatchSchedulerFactory();
                        case "engine" -> new EnginesSchedulerFactory();
                        default -> throw new AssertionError("No bundled scheduler has the kind '%s'.".formatted(name));
                    },
                    1);
            var resources = Resources.of(16, 65_536, 2_000_000).with(Resources.PORTS, Value.Ranges.of(31_000, 31_999));
            for (int i = 0; i < 5; i++) {
                host.addAgent(
                        "node" + i,
                        resources,
                        Map.of(
                                "ingress",
                                new Value.Text("true"),
                                "disk",
                                new Value.Text("ssd"),
                                "rack",
                                new Value.Text("r" + i)));
            }
            return host;
        });
    }
}
