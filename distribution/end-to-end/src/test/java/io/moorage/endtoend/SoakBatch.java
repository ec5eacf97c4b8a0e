package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Submits arrays, revocable arrays, gangs and workflows. Each accepted job must succeed, and repeat only what a fault interrupted. */
final class SoakBatch implements SoakActivity {
    private static final String PATH = "/moorage/v1/batch";
    private static final int SIZE = 3;
    private static final List<String> SHAPES = List.of("array", "gang", "workflow", "revocable");

    private final ClusterApi api;
    private final RunLog log;
    /** The accepted jobs that have not been checked, each with the keys that its tasks must record. */
    private final Map<String, List<String>> pending = new ConcurrentHashMap<>();

    private final Set<RunLog.Run> interrupted = new HashSet<>();
    private final Set<String> finishedKeys = new HashSet<>();
    private final Map<String, Integer> evictions = new HashMap<>();
    private int submitted;
    private int finished;

    SoakBatch(ClusterApi api, RunLog log) {
        this.api = api;
        this.log = log;
    }

    @Override
    public void start() {
        step();
    }

    @Override
    public void step() {
        var shape = SHAPES.get(submitted % SHAPES.size());
        var id = shape + submitted++;
        var command = log.command("$MOORAGE_JOB/$MOORAGE_INDEX") + "; sleep 2";
        var tasks = shape.equals("workflow")
                ? """
                "steps": [{"name": "first", "command": "%s; echo made >out", "outputs": ["out"]},
                  {"name": "last", "after": ["first"], "array": %d, "command": "%s; grep made inputs/first/out"}]
                """.formatted(command, SIZE, command)
                : "\"array\": %d, \"gang\": %b, \"command\": \"%s\"".formatted(SIZE, shape.equals("gang"), command);
        var job = """
                {"id": "%s", "cpus": 0.1, "mem": 16, "retry": {"attempts": 3}, "revocable": %b, %s}""".formatted(id, shape.equals("revocable"), tasks);
        if (api.write("POST", PATH, job)) {
            var name = shape.equals("workflow") ? id + "--last" : id;
            var keys = IntStream.range(0, SIZE).mapToObj(index -> name + "/" + index);
            var first = shape.equals("workflow") ? Stream.of(id + "--first/0") : Stream.<String>empty();
            pending.put(id, Stream.concat(first, keys).toList());
        }
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(4);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        var due = Map.copyOf(pending);
        for (var id : due.keySet()) {
            var ended = api.await(
                    PATH + "/" + id,
                    "succeeded",
                    job -> job.path("state").asText().equals("succeeded"));
            evictions.put(id, ended.path("evictions").asInt());
        }
        var runs = log.runs();
        var keys = runs.stream().map(RunLog.Run::key).toList();
        due.values().forEach(expected -> assertThat(keys).containsAll(expected));

        // The loss of one member restarts a gang on every host.
        runs.stream()
                .filter(run -> !finishedKeys.contains(run.key()))
                .filter(run -> damage.hosts().stream()
                        .anyMatch(host ->
                                run.key().startsWith("gang") || host.address().equals(run.address())))
                .forEach(interrupted::add);
        // An eviction repeats a task without a fault. A job that is not due yet is checked in the next round.
        assertThat(log.repeats(run -> interrupted.contains(run) || mayBeEvicted(run)))
                .as("tasks that ran twice")
                .isEmpty();

        due.forEach((id, expected) -> {
            finishedKeys.addAll(expected);
            pending.remove(id);
            api.write("DELETE", PATH + "/" + id, "");
        });
        finished += due.size();
    }

    private boolean mayBeEvicted(RunLog.Run run) {
        var id = run.key().substring(0, run.key().indexOf('/'));
        return id.startsWith("revocable") && evictions.getOrDefault(id, 1) > 0;
    }

    @Override
    public String summary() {
        return "%d batch jobs with %d tasks".formatted(finished, log.runs().size());
    }
}
