package io.moorage.engine.preemption;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tasks of one agent that are stopped to make room.
 *
 * @param tasks empty if there is room already
 * @param excess the resulting room as a multiple of the need, summed over its resources
 */
public record Victims(AgentId agentId, int slot, List<Candidate> tasks, double excess) {
    /** The cheapest come first: by their highest priority, then by the number of lost tasks, the lost work and the wasted room. */
    public static final Comparator<Victims> BEST_FIRST = Comparator.comparingInt(Victims::highestPriority)
            .thenComparingInt(Victims::lostTasks)
            .thenComparingDouble(Victims::lostWork)
            .thenComparingDouble(Victims::excess)
            .thenComparingInt(Victims::slot);

    public Victims {
        tasks = List.copyOf(tasks);
    }

    private int highestPriority() {
        return tasks.stream().mapToInt(Candidate::priority).max().orElse(Integer.MIN_VALUE);
    }

    private int lostTasks() {
        return oneOfEachGroup().mapToInt(task -> task.group().size()).sum();
    }

    private double lostWork() {
        return oneOfEachGroup().mapToDouble(Candidate::lostWork).sum();
    }

    /** A member of a gang costs the whole gang, and further members cost nothing. */
    private Stream<Candidate> oneOfEachGroup() {
        var counted = new HashSet<TaskKey>();
        return tasks.stream().filter(task -> counted.add(task.group().getFirst()));
    }
}
