package io.moorage.simulation;

import static io.moorage.simulation.DemandScheduler.Trait.COOPERATIVE;
import static io.moorage.simulation.DemandScheduler.Trait.DECLINING;
import static io.moorage.simulation.DemandScheduler.Trait.FINITE;
import static io.moorage.simulation.DemandScheduler.Trait.GANG;
import static io.moorage.simulation.DemandScheduler.Trait.LIMITED;
import static io.moorage.simulation.DemandScheduler.Trait.REPLACED;
import static io.moorage.simulation.DemandScheduler.Trait.SILENT;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.Value.Scalar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Simulates services, jobs, elastic engines and revocable work in one pool of 12 CPUs. Each phase starts from the state that the
 * previous one left.
 */
final class SharingWorld {
    private static final int SERVICE_TASKS = 2;
    private static final int GANG_SIZE = 4;
    private static final Role LATE = new Role("late");
    private static final int LATE_TASKS = 2;
    /** More tasks than the cluster can run. */
    private static final int MANY = 30;

    private final SimCluster cluster;
    private final SimWorld world;
    private final DemandScheduler service = DemandScheduler.of("service", "web", 0.5, "run", REPLACED);
    private final List<DemandScheduler> jobs;
    private final List<DemandScheduler> engines;
    private final List<SimReclaim> estimators = new ArrayList<>();
    private final ProgressInvariant progress;

    SharingWorld(long seed) {
        cluster = SimCluster.sharingFairly(seed, 3, seed % 4 == 0 ? 3 : 1);
        world = cluster.world();
        jobs = List.of(
                DemandScheduler.of("small", "jobs", 0.5, "exit 0 37", oneOf(FINITE, LIMITED)),
                DemandScheduler.of("quick", oneOf("jobs", "lab/a"), 1, "exit 0 13", LIMITED),
                DemandScheduler.of("large", oneOf("jobs", "lab/a", "big"), 3, "exit 0 31", oneOf(FINITE, LIMITED)),
                DemandScheduler.of(
                        "gang", oneOf("jobs", "lab/b", "big"), 2, "exit 0 17", GANG, oneOf(FINITE, LIMITED)));
        engines = List.of(
                DemandScheduler.of("first", "first", 0.5, "run", COOPERATIVE),
                DemandScheduler.of("second", "second", oneOf(0.5, 1.0), "run", COOPERATIVE),
                DemandScheduler.of("stubborn", "stubborn", oneOf(0.5, 1.0), "run", oneOf(DECLINING, SILENT)));
        all().forEach(cluster::keepRunning);
        cluster.keepRunning(new KeepRunning(
                "spot", new Role("spot"), "run", Resources.of(0.5, 64, 0).asRevocable(), Duration.ofDays(7)));
        var late = DemandScheduler.of(LATE.value(), LATE.value(), 0.5, "run");
        if (seed % 2 == 0) {
            cluster.keepRunning(late);
        } else {
            cluster.keepRunning(late.keeper()); // It reports no demand.
        }
        if (seed % 4 == 0) {
            cluster.withFollower();
        }
        progress = new ProgressInvariant(cluster);
    }

    /** Runs all phases. */
    static SimWorld live(long seed) {
        return new SharingWorld(seed)
                .boot()
                .faults(3)
                .takeTurns()
                .claimGuarantee()
                .share()
                .finish();
    }

    SimCluster cluster() {
        return cluster;
    }

    SharingWorld boot() {
        cluster.boot();
        cluster.agents().forEach(agent -> estimators.add(new SimReclaim(world, agent).start()));
        cluster.runUntil(
                "a master leads", Duration.ofMinutes(1), () -> cluster.master().idle());
        cluster.run(Duration.ofSeconds(3));
        return this;
    }

    /** Changes demand, quotas, weights and priorities at random while faults occur. */
    SharingWorld faults(int minutes) {
        var weather = new Weather(cluster);
        weather.blow(Duration.ofSeconds(5), Duration.ofSeconds(60));
        for (int step = 0; step < 3 * minutes; step++) {
            cluster.want("spot", world.below(6));
            for (var framework : all()) {
                if (world.chance(0.4)) {
                    want(framework, world.below(framework.keeper().resources().units(Resources.CPUS) > 1 ? 5 : 16));
                }
            }
            var role = all().get(world.below(all().size())).keeper().role();
            double guarantee = world.below(8) / 2.0;
            setQuota(role, guarantee, guarantee + world.below(12));
            cluster.master().setWeights(Map.of(role, 1.0 + world.below(3)));
            setPriority(all().get(world.below(all().size())).keeper().role(), world.below(3) - 1, world.chance(0.7));
            if (world.chance(0.1)) {
                cluster.stepClock(Duration.ofSeconds(world.below(240) - 120));
            }
            cluster.run(Duration.ofSeconds(20));
        }
        weather.calm();
        estimators.forEach(SimReclaim::steady);
        cluster.run(Duration.ofSeconds(90));
        return this;
    }

    /** Endless streams of small tasks compete with large tasks and gangs. */
    SharingWorld takeTurns() {
        resetRoles();
        setQuota(LATE, LATE_TASKS * 0.5, 12);
        setQuota(new Role("jobs"), world.below(2), oneOf(8, 12));
        engines.forEach(engine -> want(engine, 0));
        want(service, SERVICE_TASKS);
        cluster.want("spot", 3);
        want(jobs.get(2), 0);
        want(jobs.get(3), 0);
        for (int count = 2; count <= MANY; count += 2) { // Staggered, so that tasks never end together.
            want(jobs.get(0), count);
            want(jobs.get(1), count / 4);
            cluster.run(Duration.ofSeconds(2));
        }
        want(jobs.get(2), 1);
        want(jobs.get(3), GANG_SIZE);
        progress.requireTurns(jobs);
        return this;
    }

    /** A role that has left its guarantee unused needs it while resources are held for others. */
    SharingWorld claimGuarantee() {
        progress.requireGuarantee(LATE.value(), LATE_TASKS);
        cluster.want(LATE.value(), 0);
        return this;
    }

    /** One engine takes the whole pool, and then the others arrive. */
    SharingWorld share() {
        resetRoles();
        jobs.forEach(job -> want(job, 0));
        want(service, SERVICE_TASKS);
        want(engines.get(world.below(engines.size())), MANY);
        cluster.run(Duration.ofSeconds(20));
        engines.forEach(
                engine -> cluster.master().setWeights(Map.of(engine.keeper().role(), 1.0 + world.below(3))));
        setPriority(engines.getLast().keeper().role(), 0, true);
        setQuota(engines.get(world.below(engines.size())).keeper().role(), oneOf(0, 2, 6), oneOf(6, 12));
        engines.forEach(engine -> want(engine, MANY));
        progress.requireFairShares(engines);
        return this;
    }

    SharingWorld stayQuiet() {
        progress.requireNoStops();
        return this;
    }

    SimWorld finish() {
        stayQuiet();
        takeTurnBehindEngines();
        engines.forEach(engine -> want(engine, 1));
        cluster.want("spot", 0);
        cluster.converge(Duration.ofMinutes(10));
        return world;
    }

    /** A gang of half the pool waits behind engines that are each within their share. */
    private void takeTurnBehindEngines() {
        resetRoles();
        want(engines.getLast(), 0);
        want(jobs.get(3), GANG_SIZE - 1);
        progress.requireTurns(List.of(jobs.get(3)));
        want(jobs.get(3), 0);
    }

    private void resetRoles() {
        Stream.concat(all().stream().map(one -> one.keeper().role()), Stream.of(LATE))
                .forEach(role -> {
                    cluster.master().setQuotas(Map.of(role, Quota.NONE));
                    cluster.master().setPriorities(Map.of(role, Optional.empty()));
                });
    }

    private void setQuota(Role role, double guaranteedCpus, double cpusMax) {
        var quota = new Quota(
                new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(guaranteedCpus))),
                new TreeMap<>(Map.of(Resources.CPUS, Scalar.of(cpusMax))));
        cluster.master().setQuotas(Map.of(role, quota));
    }

    private void setPriority(Role role, int value, boolean preemptible) {
        cluster.master().setPriorities(Map.of(role, Optional.of(new RolePriority(value, preemptible))));
    }

    private void want(DemandScheduler framework, int tasks) {
        cluster.want(framework.keeper().name(), tasks);
    }

    private List<DemandScheduler> all() {
        return Stream.of(List.of(service), jobs, engines).flatMap(List::stream).toList();
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[world.below(choices.length)];
    }
}
