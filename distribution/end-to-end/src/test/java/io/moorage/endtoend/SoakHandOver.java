package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An engine's busy workers take every seat of the cluster, and jobs of another role ask for one. Each job must run, the workers
 * must return, and no worker may end without its stop hook unless its host lost its tasks.
 */
final class SoakHandOver implements SoakActivity {
    private static final String ENGINES = "/moorage/v1/workloads/engine";
    private static final String ENGINE = ENGINES + "/crew";
    private static final Pattern HANDED_OVER = Pattern.compile("handed over to other work: (\\d+)");

    private final ClusterApi api;
    private final RunLog log;
    private final Set<String> excused = new HashSet<>();
    private int submitted;
    private int handOvers;

    SoakHandOver(ClusterApi api, RunLog log) {
        this.api = api;
        this.log = log;
    }

    @Override
    public void start() {
        var definition = """
                {"kind": "engine", "id": "crew", "role": "%s/engine", "protected": false,
                 "template": {"cpus": 0.1, "mem": 32, "command": "exec sleep infinity", "components": {
                   "head": {"monitor": "echo demand 2; exec sleep infinity"},
                   "worker": {"scalable": true, "count": 0, "max": 2, "demandFrom": "head", "resources": {"seats": 1},
                     "monitor": "%s; exec sleep infinity", "stop": "sleep 1; %s"}}}}
                """.formatted(MultiHostCluster.TEAM, log.command("started"), log.command("drained"));
        api.create(ENGINES, definition);
    }

    @Override
    public void step() {
        api.await(
                ENGINE,
                "two workers",
                engine -> engine.path("components")
                        .valueStream()
                        .anyMatch(component -> component.path("ready").asInt() == 2));
        var id = "newcomer" + submitted++;
        api.submit(id, """
                "role": "%s/newcomer", "array": 1, "cpus": 0.1, "mem": 32, "resources": {"seats": 1},
                "retry": {"attempts": 3}, "command": "true"
                """.formatted(MultiHostCluster.TEAM));
        api.awaitSuccess(id);
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(15);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        var started = runs("started");
        var engine = api.await(ENGINE, "another hand-over", report -> handOvers(report) > handOvers);
        handOvers = handOvers(engine);

        // The report also lists the last failed task.
        var current = engine.path("tasks")
                .valueStream()
                .filter(task -> !TaskState.valueOf(task.path("state").asText()).terminal())
                .map(task -> task.path("id").asText())
                .toList();
        var drained = runs("drained").stream().map(RunLog.Run::task).toList();
        var killed = started.stream()
                .filter(run -> !current.contains(run.task()) && !drained.contains(run.task()))
                .toList();
        killed.stream()
                .filter(run ->
                        damage.hosts().stream().anyMatch(host -> host.address().equals(run.address())))
                .forEach(run -> excused.add(run.task()));
        assertThat(killed)
                .as("workers that ended without their stop hook")
                .allMatch(run -> excused.contains(run.task()));
    }

    private List<RunLog.Run> runs(String key) {
        return log.runs().stream().filter(run -> run.key().equals(key)).toList();
    }

    private static int handOvers(JsonNode engine) {
        var count = HANDED_OVER.matcher(engine.path("notes").toString());
        return count.find() ? Integer.parseInt(count.group(1)) : 0;
    }

    @Override
    public String summary() {
        return "%d hand-overs, %d workers lost with their host".formatted(handOvers, excused.size());
    }
}
