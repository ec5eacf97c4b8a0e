package io.moorage.engine.preemption;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import java.util.Comparator;
import java.util.List;

/**
 * Tasks of one agent that are ended so that there is as much room as is needed.
 *
 * @param tasks none if there is as much without that
 * @param excess how many times what is needed there is then, summed over its resources
 */
public record Victims(AgentId agentId, int slot, List<Candidate> tasks, double excess) {
    /** The better comes first: whose most important task is the least important, with fewer tasks, with less beyond the need. */
    public static final Comparator<Victims> BEST_FIRST = Comparator.comparingInt(Victims::highestPriority)
            .thenComparing(victims -> victims.tasks().size())
            .thenComparing(Victims::excess)
            .thenComparing(Victims::slot);

    public Victims {
        tasks = List.copyOf(tasks);
    }

    private int highestPriority() {
        return tasks.stream().mapToInt(Candidate::priority).max().orElse(Integer.MIN_VALUE);
    }

    Resources frees() {
        return tasks.stream().map(Candidate::frees).reduce(Resources.NONE, Resources::plus);
    }
}
