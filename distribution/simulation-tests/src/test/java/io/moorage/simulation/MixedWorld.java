package io.moorage.simulation;

import static io.moorage.simulation.MixedFeature.ALLOCATOR;
import static io.moorage.simulation.MixedFeature.CLOCK_STEPS;
import static io.moorage.simulation.MixedFeature.CRON;
import static io.moorage.simulation.MixedFeature.DRAINS;
import static io.moorage.simulation.MixedFeature.FAILOVERS;
import static io.moorage.simulation.MixedFeature.POOLS;
import static io.moorage.simulation.MixedFeature.UNREACHABLE_AGENTS;

import io.moorage.api.TaskInfo;
import io.moorage.engine.allocation.SnapshotDrf;
import io.moorage.engine.change.DurableChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A short simulation whose {@link MixedFeature features} are all drawn from its seed. Workloads change during faults. After the
 * faults, each must reach the requested state, and removing all of them must leave an empty cluster.
 */
final class MixedWorld {
    private static final int ROUNDS = 4;

    /** Each round has about two faults. Short rounds make faults overlap, and long ones let timeouts expire. */
    private static final List<Duration> ROUND_LENGTHS =
            List.of(Duration.ofSeconds(1), Duration.ofSeconds(8), Duration.ofSeconds(20), Duration.ofSeconds(50));

    /** Longer than the time for which a new leader waits for agents, and than a pool's longest backoff after a few failures. */
    private static final Duration PATIENCE = Duration.ofHours(1);

    private static final Duration UNREACHABLE_AFTER = Duration.ofSeconds(76);

    /** Far more than any world needs. A livelock fails its seed instead of stopping a sweep. */
    private static final int TURNS_MAX = 100_000;

    final SimCluster cluster;
    final SimWorld world;
    final Duration round;
    private final Set<MixedFeature> features;
    private final List<MixedPart> parts = new ArrayList<>();
    private int turns;

    MixedWorld(long seed) {
        features = MixedFeature.drawnFrom(seed);
        int masters = has(FAILOVERS) ? 3 : 1;
        cluster = seed % 2 == 0 ? SimCluster.sharingFairly(seed, 3, masters) : new SimCluster(seed, 3, masters);
        world = cluster.world();
        world.checkCloselyAtFirst(1);
        round = ROUND_LENGTHS.get(world.below(ROUND_LENGTHS.size()));
        if (has(FAILOVERS)) {
            cluster.withFollower();
        }
        if (has(ALLOCATOR)) {
            cluster.allocatedBy(new SnapshotDrf());
        }
        if (has(DRAINS)) {
            cluster.withAgentOperator();
        }
        ServicePart.of(this).ifPresent(parts::add);
        if (has(CRON)) {
            parts.add(new CronPart(this));
        }
        BatchPart.of(this).ifPresent(parts::add);
        parts.add(new KeeperPart(this));
        if (has(POOLS)) {
            parts.add(new PoolPart(this));
        }
        cluster.checkTasks(() -> running().forEach(task -> world.reach("ran " + task.name())));
        cluster.observe((epoch, turn) -> {
            if (++turns > TURNS_MAX) {
                throw world.broken("The master is still busy after %d turns.".formatted(TURNS_MAX));
            }
            for (var change : turn.changes()) {
                if (change instanceof DurableChange.AgentDrained drained
                        && cluster.agentOperator()
                                .filter(one -> one.retired(drained.agentId()))
                                .isPresent()) {
                    world.reach("an owned agent was drained");
                }
            }
        });
    }

    boolean has(MixedFeature feature) {
        return features.contains(feature);
    }

    /** @throws AssertionError if an invariant does not hold; the message includes the seed and the trace */
    SimWorld run() {
        try {
            cluster.boot().run(Duration.ofSeconds(3));
            parts.forEach(MixedPart::start);
            injectFaults();
            parts.forEach(MixedPart::calm);
            cluster.agentOperator().ifPresent(operator -> await("all agents are active", operator::allActive));
            parts.forEach(MixedPart::verify);
            parts.forEach(MixedPart::remove);
            await(
                    "no container runs",
                    () -> cluster.agents().stream()
                            .allMatch(agent -> agent.host().running().isEmpty()));
            await("all views agree", () -> cluster.disagreement().isEmpty());
            cluster.converge(PATIENCE);
            await("the standbys have caught up", cluster::followed);
            return world;
        } catch (RuntimeException e) {
            var broken = world.broken("The simulation threw an exception: " + e);
            broken.initCause(e);
            throw broken;
        }
    }

    private void injectFaults() {
        if (has(UNREACHABLE_AGENTS)) {
            loseAnAgent();
        }
        var weather = new Weather(cluster);
        weather.blow(Duration.ofMillis(10), round);
        for (int i = 0; i < ROUNDS; i++) {
            parts.forEach(MixedPart::change);
            var first = world.skewed(Duration.ZERO, round);
            cluster.run(first);
            cluster.agentOperator().ifPresent(AgentOperator::decide);
            if (has(CLOCK_STEPS) && world.chance(0.4)) {
                cluster.stepClock(Duration.ofSeconds(world.below(240) - 120));
            }
            cluster.run(round.minus(first));
        }
        weather.calm();
    }

    /** Runs before the other faults, because each failover restarts the time after which an agent is unreachable. */
    private void loseAnAgent() {
        parts.forEach(MixedPart::change);
        cluster.run(world.between(Duration.ZERO, Duration.ofSeconds(1)));
        var agent = cluster.agents().get(world.below(cluster.agents().size()));
        cluster.network()
                .partition(
                        agent.name(), UNREACHABLE_AFTER.plus(world.between(Duration.ZERO, round.multipliedBy(ROUNDS))));
        cluster.run(UNREACHABLE_AFTER);
    }

    /** Runs until the condition holds. It is polled ever less often, and may send requests. */
    void await(String what, BooleanSupplier condition) {
        var start = world.now();
        while (!condition.getAsBoolean()) {
            var waited = Duration.between(start, world.now());
            if (waited.compareTo(PATIENCE) > 0) {
                throw world.broken("I9: this is not true %s after the faults: %s. Disagreement: %s. Running: %s."
                        .formatted(
                                PATIENCE,
                                what,
                                cluster.disagreement().orElse("none"),
                                running().stream()
                                        .map(task -> task.name() + " on "
                                                + task.agentId().value())
                                        .toList()));
            }
            cluster.run(waited.dividedBy(2).plusSeconds(1));
        }
    }

    /** Returns the tasks that the hosts run. */
    List<TaskInfo> running() {
        var tasks = new ArrayList<TaskInfo>();
        cluster.agents().forEach(agent -> agent.runningTasks().forEach(config -> tasks.add(config.task())));
        return tasks;
    }

    List<TaskInfo> running(String name) {
        var tasks = running();
        tasks.removeIf(task -> !task.name().equals(name));
        return tasks;
    }
}
