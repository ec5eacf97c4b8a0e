package io.moorage.api.demand;

import io.moorage.api.Experimental;
import io.moorage.api.Resources;

/**
 * Equal waiting tasks. State every requirement: the master may preempt tasks on any agent that meets them.
 *
 * @param resources the scalars of one task, without those already reserved for it, and any specific ports that it needs
 * @param agents the agents on which the tasks can run
 */
@Experimental
public record Shape(Resources resources, int count, AgentChoice agents) {
    public Shape {
        if (count < 1) {
            throw new IllegalArgumentException("A shape must have at least one task; got %d.".formatted(count));
        }
    }

    /** Returns tasks that can run on any agent. */
    public static Shape of(Resources resources, int count) {
        return new Shape(resources, count, AgentChoice.ANY);
    }
}
