package io.moorage.simulation;

import io.moorage.agent.engine.AgentInput;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.Eviction;
import io.moorage.link.ReclaimEstimate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Gives an agent random estimates and evictions, in place of its estimator and QoS controller. */
final class SimReclaim {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private final SimWorld world;
    private final SimAgent agent;
    private boolean steady;

    SimReclaim(SimWorld world, SimAgent agent) {
        this.world = world;
        this.agent = agent;
    }

    SimReclaim start() {
        world.after(INTERVAL, () -> {
            if (agent.up()) {
                sample();
            }
            start();
        });
        return this;
    }

    /** From now on, half of the requests are reclaimed and nothing is evicted. */
    void steady() {
        steady = true;
    }

    private void sample() {
        var running = agent.runningTasks();
        var requested = Resources.sum(running.stream()
                .map(config -> config.task().resources().nonRevocable().scalars())
                .toList());
        double part = steady ? 0.5 : world.below(5) / 5.0;
        var reclaimed = Resources.of(requested.units(Resources.CPUS) * part, requested.units(Resources.MEM) * part, 0);
        boolean faulty = !steady && world.chance(0.05);
        agent.handle(new AgentInput.Estimated(
                faulty
                        ? ReclaimEstimate.off("the estimator failed")
                        : new ReclaimEstimate(requested, reclaimed, Optional.empty(), List.of(), false)));
        if (!steady && !running.isEmpty() && agent.up() && world.chance(0.2)) {
            // The engine must ignore a regular victim.
            var victim = running.get(world.below(running.size()));
            agent.handle(new AgentInput.Evict(
                    new Eviction(victim.containerId(), "The agent is short of memory.", world.chance(0.3))));
        }
    }
}
