package io.moorage.testkit.cluster;

import io.moorage.api.Stable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.assertj.core.api.AbstractAssert;

/** AssertJ assertions for a simulated cluster, such as {@code assertThat(cluster).runsOnEachAgent(1)}. */
@Stable
public final class ClusterAssert extends AbstractAssert<ClusterAssert, SimulatedCluster> {
    private ClusterAssert(SimulatedCluster cluster) {
        super(cluster, ClusterAssert.class);
    }

    public static ClusterAssert assertThat(SimulatedCluster cluster) {
        return new ClusterAssert(cluster);
    }

    /**
     * Verifies that every host whose agent is up, reachable or not, runs exactly {@code count} tasks. Other hosts are
     * ignored.
     */
    public ClusterAssert runsOnEachAgent(int count) {
        return runsOnEachAgent(count, count == 1 ? "task" : "tasks", task -> true);
    }

    /** Like {@link #runsOnEachAgent(int)}, but counts only tasks with the given name. */
    public ClusterAssert runsOnEachAgent(int count, String name) {
        return runsOnEachAgent(count, "'" + name + "'", task -> task.name().equals(name));
    }

    private ClusterAssert runsOnEachAgent(int count, String what, Predicate<RunningTask> wanted) {
        var wrong = new TreeMap<String, List<RunningTask>>();
        for (var agent : actual.agents()) {
            var tasks = agent.tasks().stream().filter(wanted).toList();
            if (agent.up() && tasks.size() != count) {
                wrong.put(agent.name(), tasks);
            }
        }
        return wrong.isEmpty()
                ? this
                : fail("Expected each agent to run %d %s, but %s.".formatted(count, what, told(wrong)));
    }

    private static String told(Map<String, List<RunningTask>> wrong) {
        return wrong.entrySet().stream()
                .map(entry -> "%s runs %d %s"
                        .formatted(
                                entry.getKey(),
                                entry.getValue().size(),
                                entry.getValue().stream().map(RunningTask::id).toList()))
                .collect(Collectors.joining(", "));
    }

    public ClusterAssert runsNothing() {
        var tasks = actual.tasks();
        return tasks.isEmpty() ? this : fail("Expected no running tasks, but found %s.".formatted(tasks));
    }

    /** Verifies that every running task appears in the stored state, so that a restarted scheduler knows it. */
    public ClusterAssert hasNoOrphans() {
        var orphans = actual.tasks().stream()
                .filter(task -> !actual.isNamed(task.id()))
                .toList();
        return orphans.isEmpty()
                ? this
                : fail(
                        ("Running tasks %s are missing from the stored state, so the scheduler will never kill them. Kill unknown"
                                        + " tasks when their updates arrive, and send Reconcile(List.of()) after Recovered.")
                                .formatted(orphans));
    }

    /** Verifies that no terminated task appears in the scheduler's stored state. */
    public ClusterAssert remembersOnlyWhatRuns() {
        var leaks = actual.endedTasks().stream().filter(actual::isNamed).toList();
        return leaks.isEmpty()
                ? this
                : fail(
                        "Terminated tasks %s are still in the stored state, which will grow without limit. Delete their entries."
                                .formatted(leaks));
    }

    private ClusterAssert fail(String sentence) {
        throw actual.broken(sentence);
    }
}
