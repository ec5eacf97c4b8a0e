package io.moorage.api.demand;

import io.moorage.api.Experimental;
import io.moorage.api.TaskId;
import java.util.List;

/**
 * Running tasks of one workload that the framework will stop on request.
 *
 * @param id the workload, unique within the framework
 * @param tasks the tasks, starting with the cheapest to lose; empty to withdraw the workload
 * @param spare how many of them the workload can do without. With 0, they are pinned, which waiting work is told
 */
@Experimental
public record ElasticTasks(String id, List<TaskId> tasks, int spare) {
    /** The number of elastic workloads that the master keeps for one framework. It ignores further ones. */
    public static final int PER_FRAMEWORK_MAX = 10_000;

    public static final int TASKS_MAX = 50_000;

    public ElasticTasks {
        tasks = List.copyOf(tasks);
        if (id.isEmpty() || id.length() > Demand.ID_LENGTH_MAX) {
            throw new IllegalArgumentException("A workload's ID must have 1 to %d characters; got %d."
                    .formatted(Demand.ID_LENGTH_MAX, id.length()));
        }
        if (spare < 0 || tasks.size() > TASKS_MAX) {
            throw new IllegalArgumentException(
                    "Workload '%s' must have at most %d elastic tasks and 0 or more to spare; got %d and %d."
                            .formatted(id, TASKS_MAX, tasks.size(), spare));
        }
    }
}
