package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The batch jobs of a {@link SoakActivity}. Each accepted job must succeed, and repeat only what a fault interrupted. */
final class SoakJobs {
    private final ClusterApi api;
    private final RunLog log;
    /** The accepted jobs that have not been checked, each with the keys that its tasks must record. */
    private final Map<String, List<String>> pending = new ConcurrentHashMap<>();

    private final Set<RunLog.Run> interrupted = new HashSet<>();
    private final Set<String> finishedKeys = new HashSet<>();
    private final Map<String, Integer> evictions = new HashMap<>();
    private int finished;

    SoakJobs(ClusterApi api, RunLog log) {
        this.api = api;
        this.log = log;
    }

    /** Submits a small job once. Its tasks must record the keys, which have the form {@code JOB/INDEX}. */
    void submit(String id, String fields, List<String> keys) {
        var job = """
                {"id": "%s", "cpus": 0.1, "mem": 32, "retry": {"attempts": 3}, %s}""".formatted(id, fields);
        if (api.write("POST", ClusterApi.BATCH, job)) {
            pending.put(id, keys);
        }
    }

    /** Waits for the jobs that were accepted so far, checks and deletes them, and returns their IDs. */
    Set<String> verify(SoakFault.Damage damage) {
        return verify(damage, id -> {});
    }

    /** Also passes the ID of each job that has succeeded to a further check. */
    Set<String> verify(SoakFault.Damage damage, Consumer<String> check) {
        var due = Map.copyOf(pending);
        for (var id : due.keySet()) {
            evictions.put(id, api.awaitSuccess(id).path("evictions").asInt());
            check.accept(id);
        }
        var runs = log.runs();
        var keys = runs.stream().map(RunLog.Run::key).toList();
        due.values().forEach(expected -> assertThat(keys).containsAll(expected));

        // The loss of one member restarts a gang on every host. Outputs can expire while their consumer's host is down.
        runs.stream()
                .filter(run -> !finishedKeys.contains(run.key()))
                .filter(run -> damage.hosts().stream()
                        .anyMatch(host -> run.key().startsWith("gang")
                                || run.key().contains("--first/")
                                || host.address().equals(run.address())))
                .forEach(interrupted::add);
        if (damage.launches()) {
            interrupted.addAll(partialGangs(runs));
        }
        // An eviction repeats a task without a fault. A job that is not due yet is checked in the next round.
        assertThat(log.repeats(run -> interrupted.contains(run) || mayBeEvicted(run)))
                .as("tasks that ran twice")
                .isEmpty();

        due.forEach((id, expected) -> {
            finishedKeys.addAll(expected);
            pending.remove(id);
            api.write("DELETE", ClusterApi.BATCH + "/" + id, "");
        });
        finished += due.size();
        return due.keySet();
    }

    /** Returns the runs of each launch of a gang in which a member has not run. A task's ID has the form JOB.TAG.INDEX.LAUNCH. */
    private List<RunLog.Run> partialGangs(List<RunLog.Run> runs) {
        return runs.stream()
                .filter(run -> run.key().startsWith("gang") && !finishedKeys.contains(run.key()))
                .collect(Collectors.groupingBy(run -> run.task().replaceFirst("[.]\\d+([.]\\d+)$", "$1")))
                .values()
                .stream()
                .filter(members -> members.size() < SoakBatch.SIZE)
                .flatMap(List::stream)
                .toList();
    }

    private boolean mayBeEvicted(RunLog.Run run) {
        var id = run.key().substring(0, run.key().indexOf('/'));
        return id.startsWith("revocable") && evictions.getOrDefault(id, 1) > 0;
    }

    String summary(String kind) {
        return "%d %s jobs with %d tasks".formatted(finished, kind, log.runs().size());
    }
}
