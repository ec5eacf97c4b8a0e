package io.moorage.simulation;

import io.moorage.engine.turn.Leadership;
import io.moorage.engine.turn.Turn;

/**
 * I2: what offers are decided on is what the state says. The whole is counted anew, which costs more than many turns; so it is done
 * after what is rare in this world, after some of what is not, and when a leadership or the world ends. A mistake stays, and a later look finds it.
 */
final class AllocationCheck {
    private final SimWorld world;
    private boolean due = true;

    AllocationCheck(SimWorld world) {
        this.world = world;
    }

    void released(Turn turn) {
        for (var change : turn.changes()) {
            due |= world.reachClosely("change " + change.getClass().getSimpleName());
        }
    }

    /** Between two turns. */
    void look(Leadership current) {
        if (due) {
            due = false;
            lookAtLast(current);
        }
    }

    void lookAtLast(Leadership current) {
        var problems = current.allocationProblems();
        if (!problems.isEmpty()) {
            throw world.broken("I2: the allocation index differs from the cluster state: %s".formatted(problems));
        }
    }
}
