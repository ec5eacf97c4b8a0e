package io.moorage.simulation;

import static io.moorage.simulation.RoleOperator.LOW;
import static io.moorage.simulation.RoleOperator.SHOP;

import io.moorage.api.Role;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.simulation.DemandScheduler.Trait;
import io.moorage.wire.Encoding;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Simulates a small cluster with random features through ten minutes of random faults and its recovery. */
public final class RandomWorld {
    private static final List<Role> ROLES = List.of(SimCluster.OWNER, SHOP, new Role("nobody"));

    /** Of the tasks of that framework, while faults blow. */
    private static final Duration TIME_TO_RUN = Duration.ofSeconds(100);

    private static final Duration VOLUMES_FOR = Duration.ofMinutes(12);

    private RandomWorld() {}

    /**
     * Runs the simulation with this seed.
     *
     * @throws AssertionError if an invariant does not hold; the message includes the seed and the trace
     */
    public static SimWorld live(long seed) {
        return live(seed, Optional.empty(), 1);
    }

    /** The same, with an allocator that decides away from the loop. */
    public static SimWorld live(long seed, SnapshotAllocator allocator) {
        return live(seed, Optional.of(allocator), 1);
    }

    /** The same, with three masters that share a grid and fail over. */
    static SimWorld withThreeMasters(long seed) {
        return live(seed, Optional.empty(), 3);
    }

    private static SimWorld live(long seed, Optional<SnapshotAllocator> allocator, int masters) {
        var features = Feature.drawnFrom(seed);
        boolean quotas = features.contains(Feature.QUOTAS);
        var cluster = cluster(seed, features, masters);
        if (masters > 1 && cluster.grid().isEmpty()) {
            cluster.withFollower();
        }
        allocator.ifPresent(cluster::allocatedBy);
        cluster.boot();
        var world = cluster.world();
        var weather = new Weather(cluster);
        var roles = new RoleOperator(cluster, ROLES);
        try {
            cluster.run(Duration.ofSeconds(3));
            if (quotas) {
                roles.makeLowPreemptible();
                cluster.master().issueToken("kept", Duration.ofDays(1));
                cluster.master().signIn("lost", Duration.ofDays(1));
            }
            cluster.want("steady", 4);
            cluster.want("flaky", 3);
            cluster.http().ifPresent(scheduler -> {
                scheduler.limit(Optional.of(TIME_TO_RUN));
                scheduler.check();
                scheduler.want(3);
            });
            cluster.want("brief", 2);
            cluster.want("owner", 3);
            cluster.want("far", 3);
            cluster.want("picky", 2);
            cluster.want("eager", 2);
            cluster.want("keen", 2);
            cluster.want("rash", 2);
            cluster.want("filler", 20);
            cluster.want("replaced", 2);
            cluster.want("gang", 3);
            cluster.want("elastic", 8);
            cluster.run(Duration.ofSeconds(5));
            weather.blow(Duration.ofMillis(100), Duration.ofSeconds(40));
            for (int minute = 0; minute < 10; minute++) {
                cluster.run(Duration.ofSeconds(60));
                if (quotas) {
                    roles.decide();
                }
                if (quotas && world.chance(0.4)) {
                    roles.provokePreemption();
                } else {
                    cluster.want("steady", world.below(8));
                }
                cluster.want("batch", world.below(4));
            }
            weather.calm();
            cluster.run(Duration.ofSeconds(400));
            if (quotas) {
                roles.removeQuotas();
                cluster.master().revokeToken("lost");
            }
            cluster.operator()
                    .ifPresent(operator ->
                            cluster.runUntil("'guest' is removed", Duration.ofMinutes(5), operator::removedAtLast));
            cluster.agentOperator()
                    .ifPresent(operator ->
                            cluster.runUntil("all agents are active", Duration.ofMinutes(10), operator::allActive));
            cluster.want("steady", 5);
            cluster.want("flaky", 0);
            cluster.http().ifPresent(scheduler -> {
                scheduler.limit(Optional.empty());
                scheduler.want(2);
            });
            cluster.want("filler", 0);
            cluster.want("replaced", 1);
            cluster.want("gang", 0);
            cluster.want("elastic", 0);
            cluster.want("batch", 0);
            cluster.want("brief", 2);
            cluster.want("owner", 2);
            cluster.want("far", 2);
            cluster.want("picky", 1);
            cluster.want("eager", 1);
            cluster.want("keen", 3);
            cluster.want("rash", 1);
            cluster.converge(Duration.ofMinutes(30));
            if (cluster.running("guest") > 0) {
                throw world.broken("The plugin 'guest' was removed, but its tasks are still running.");
            }
            cluster.runUntil("the follower has caught up with the leader", Duration.ofMinutes(1), cluster::followed);
            long running = cluster.running("steady");
            if (running != 5) {
                throw world.broken(
                        "Expected 5 running tasks of 'steady' after recovery, but found %d.".formatted(running));
            }
        } catch (RuntimeException e) {
            throw world.broken("The simulation threw an exception: " + stack(e));
        }
        return world;
    }

    private static SimCluster cluster(long seed, Set<Feature> features, int masters) {
        var cluster = features.contains(Feature.DEMAND)
                ? SimCluster.sharingFairly(seed, 3, masters)
                : new SimCluster(seed, 3, masters);
        cluster.keepRunning(
                        "steady", features.contains(Feature.QUOTAS) ? SHOP : Role.DEFAULT, "run", Duration.ofDays(7))
                .keepRunning("flaky", "exit 7 40")
                .keepRunning("batch", "exit 0 20")
                .keepRunning("brief", "run", Duration.ofSeconds(5))
                .keepRunning("owner", new Role("web/eu"), "run", Duration.ofDays(7))
                .keepVolumes(VOLUMES_FOR);
        for (var feature : features) {
            switch (feature) {
                case FOLLOWER -> cluster.withFollower();
                case PLUGIN_OPERATOR -> cluster.withOperator("guest");
                case QUOTAS -> cluster.keepRunning("filler", LOW, "run", Duration.ofDays(7));
                case CONSTRAINTS -> cluster.withChoosy();
                case OPTIMISTIC_OFFERS -> cluster.withOptimists();
                case AGENT_OPERATOR -> cluster.withAgentOperator();
                case HTTP_SCHEDULER ->
                    cluster.withHttpScheduler(cluster.world().chance(0.5) ? Encoding.JSON : Encoding.PROTOBUF);
                case IDLE_FRAMEWORKS -> cluster.withIdlers();
                case DEMAND ->
                    cluster.keepRunning(DemandScheduler.of("replaced", SHOP.value(), 0.5, "run", Trait.REPLACED))
                            .keepRunning(DemandScheduler.of("gang", "jobs", 1, "exit 0 30", Trait.GANG, Trait.LIMITED))
                            .keepRunning(DemandScheduler.of("elastic", "engine", 0.5, "run", Trait.COOPERATIVE));
            }
        }
        return cluster;
    }

    private static String stack(Throwable e) {
        var out = new StringWriter();
        e.printStackTrace(new PrintWriter(out));
        return out.toString();
    }
}
