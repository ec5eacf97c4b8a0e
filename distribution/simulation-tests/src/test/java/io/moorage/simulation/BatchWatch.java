package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.moorage.api.Blob;
import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.engine.state.AdmittedAgent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One job of the batch framework and what the kernels run of it. At each step no index runs twice and no more at once than the job's
 * concurrency, apart from tasks that have been unreachable; in the end every index has the exit code of its own command, or the signal that the weather sent, or it is said that
 * nobody saw how it ended.
 */
final class BatchWatch {
    static final PluginId BATCH = new PluginId("batch");
    static final int CONCURRENCY = 6;

    /** The exit codes that the commands of {@link #createMixed} end with. */
    private static final int CODES = 3;

    private static final String TASK_KEY = "task:";
    private static final JsonMapper MAPPER = new JsonMapper();

    private final SimCluster cluster;
    private final String optIns;
    /** The tasks whose slot was freed. They can return and run beside the tasks that took it. */
    private final Set<String> everUnreachable = new HashSet<>();

    BatchWatch(SimCluster cluster) {
        this(cluster, false);
    }

    BatchWatch(SimCluster cluster, boolean revocable) {
        this(cluster, revocable ? ",\"revocable\":true" : "");
    }

    /** @param optIns further fields of the job, each after a comma */
    BatchWatch(SimCluster cluster, String optIns) {
        this.cluster = cluster;
        this.optIns = optIns;
    }

    /** The status of the answer. */
    int create(String command, int tasks) {
        return post("\"command\":\"%s\",\"array\":%d".formatted(command, tasks));
    }

    /** Each task ends with the rest of its index by three, after its own time; what ends with 2 is tried twice. */
    int createMixed(int tasks) {
        return createMixed(tasks, 200);
    }

    int createMixed(int tasks, int secondsMax) {
        var commands = IntStream.range(0, tasks)
                .mapToObj(index -> "\"exit %d %d\""
                        .formatted(index % CODES, 1 + cluster.world().below(secondsMax)))
                .collect(Collectors.joining(","));
        return post("\"tasks\":[%s],\"retry\":{\"attempts\":2,\"exitCodes\":[2]}".formatted(commands));
    }

    private int post(String fields) {
        var body = "{\"id\":\"sweep\",\"concurrency\":%d,\"cpus\":0.5,\"mem\":32,%s}"
                .formatted(CONCURRENCY, fields + optIns);
        return Http.send(cluster, BATCH, "POST", "/moorage/v1/batch", body).status();
    }

    void run(Duration duration) {
        var over = new AtomicBoolean();
        cluster.world().after(duration, () -> over.set(true));
        runUntil("time passes", duration.plusSeconds(1), over::get);
    }

    void runUntil(String what, Duration within, BooleanSupplier condition) {
        cluster.runUntil(what, within, () -> {
            look();
            return condition.getAsBoolean();
        });
    }

    void awaitEnd(Duration within) {
        runUntil("the job is over", within, this::ended);
    }

    boolean ended() {
        return stored().contains("\"endedAt\"");
    }

    /** What is committed of how far the job is. */
    private String stored() {
        return Optional.ofNullable(cluster.master()
                        .image()
                        .decided()
                        .plugin(BATCH)
                        .entries()
                        .get("course:sweep"))
                .map(Blob::toUtf8)
                .orElse("");
    }

    /**
     * What an operator tore down is being killed under the id of the old framework, and does not count; nor what is being ended on agents
     * that an operator gave up or took down, for its framework was told that it is over.
     */
    void look() {
        recordUnreachableTasks();
        var indices = new HashSet<String>();
        var perFramework = new HashMap<FrameworkId, Integer>();
        for (var config : running()) {
            var taskId = config.task().taskId().value();
            // JOB.TAG.INDEX.LAUNCH
            var index = config.frameworkId().value() + taskId.substring(0, taskId.lastIndexOf('.'));
            if (!indices.add(index)) {
                throw cluster.world()
                        .broken("Task '%s' runs at the same time as another task with its index.".formatted(taskId));
            }
            if (!everUnreachable.contains(taskId)
                    && perFramework.merge(config.frameworkId(), 1, Integer::sum) > CONCURRENCY) {
                throw cluster.world().broken("More than %d tasks run at once.".formatted(CONCURRENCY));
            }
        }
    }

    /** Reads the stored launches, because a task that an agent has not started yet can be unreachable too. */
    void recordUnreachableTasks() {
        var decided = cluster.master().image().decided();
        for (var agent : decided.agents().values()) {
            if (agent.standing() == AdmittedAgent.Standing.UNREACHABLE) {
                var field = "\"agent\":\"%s\"".formatted(agent.id().value());
                decided.plugin(BATCH).entries().forEach((key, launch) -> {
                    if (key.startsWith(TASK_KEY) && launch.toUtf8().contains(field)) {
                        everUnreachable.add(key.substring(TASK_KEY.length()));
                    }
                });
            }
        }
    }

    List<ContainerConfig> running() {
        return cluster.agents().stream()
                .filter(agent -> agent.agentId()
                        .flatMap(cluster.master().image().decided()::agent)
                        .filter(AdmittedAgent::leftByOrder)
                        .isEmpty())
                .flatMap(agent -> agent.host().running().stream())
                .filter(config -> config.task().taskId().value().startsWith("sweep."))
                .toList();
    }

    /** Of each task how it ended. */
    List<String> ends() {
        return results().stream()
                .map(result -> result.has("exitCode")
                        ? "exitCode " + result.get("exitCode").asInt()
                        : "outcome " + result.path("outcome").asText())
                .toList();
    }

    /** Checks what became of {@link #createMixed}; returns how many exit codes were seen. */
    int checkMixed(int tasks) {
        int seen = 0;
        var results = results();
        for (var result : results) {
            if (result.has("exitCode")) {
                seen++;
                if (result.get("exitCode").asInt() != result.get("index").asInt() % CODES) {
                    throw cluster.world().broken("A task has the wrong exit code: " + result);
                }
            } else if (!result.path("signal").asText().equals("9")
                    && !List.of("unknown", "killed", "not_started")
                            .contains(result.path("outcome").asText())) {
                throw cluster.world().broken("A task has an unexpected outcome: " + result);
            }
        }
        assertThat(results).hasSize(tasks);
        return seen;
    }

    List<JsonNode> results() {
        for (int tries = 0; tries < 60; tries++) {
            var response = Http.send(cluster, BATCH, "GET", "/moorage/v1/batch/sweep/results", "");
            if (response.status() == 200) {
                return json(response.body()).get("results").valueStream().toList();
            }
        }
        throw cluster.world().broken("Nobody answers.");
    }

    private static JsonNode json(Blob text) {
        try {
            return MAPPER.readTree(text.toUtf8());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
