package io.moorage.replay.rehearsal;

import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.machine.MachineAttributes;
import io.moorage.engine.EngineConfig;
import io.moorage.pools.PoolsSchedulerFactory;
import io.moorage.replay.cluster.ReplayAgent;
import io.moorage.replay.cluster.ReplayCluster;
import io.moorage.replay.cluster.ReplayProvider;
import io.moorage.replay.history.History;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One replay of a scenario through the production engine and frameworks. */
final class HistoryReplay {
    /** Work that has not started this long after the end of the history and the last launch never will. */
    private static final double STALLED_SECONDS = 3600;

    private static final int SAMPLES = 2_000;
    private static final Value.Ranges PORTS = Value.Ranges.of(31_000, 32_000);

    private final Scenario scenario;
    private final History.Header header;
    private final Extensions extensions;
    private final ReplayCluster cluster;
    private final Timeline time;
    private final Ledger ledger;
    private final BatchJobs jobs;
    private final ServiceApps services;
    private final boolean reclaims;
    private final Duration tick;
    private long tickMillis;
    private double lastBusy;

    HistoryReplay(Scenario scenario, Extensions extensions) {
        this.scenario = scenario;
        this.extensions = extensions;
        header = scenario.history.header();
        var config = EngineConfig.DEFAULT;
        config = header.preemptAfterSeconds()
                .map(Duration::ofSeconds)
                .map(config::preemptingAfter)
                .orElse(config);
        config = header.fairShareAfterSeconds()
                .map(Duration::ofSeconds)
                .map(config::sharingFairlyAfter)
                .orElse(config);
        reclaims = scenario.history.tasks().stream().anyMatch(scenario::isRevocable);
        var sample = Duration.ofSeconds(Math.max(1, (long) header.seconds() / SAMPLES));
        tick = Collections.min(List.of(sample, ReplayAgent.SAMPLE_INTERVAL));
        cluster = new ReplayCluster(extensions.allocator(), reclaims ? tick : sample, config);
        cluster.clock().every(sample, () -> {});
        cluster.slowPlanning(scenario.passTime);
        time = new Timeline(cluster.clock());
        ledger = new Ledger(header);
        var definitions = new Definitions(scenario);
        jobs = new BatchJobs(scenario, time, ledger, definitions);
        services = new ServiceApps(time, ledger, definitions);
    }

    Optional<Outcome> run(double waitSecondsMax) {
        var work = Job.of(scenario.history).stream()
                .collect(Collectors.partitioningBy(job -> job.first().isService()));
        new RoleSettings(scenario, cluster).schedule(time);
        new Fleet(scenario.history).resized(scenario.agents).forEach(this::schedule);
        services.schedule(cluster, work.getOrDefault(true, List.of()));
        jobs.schedule(cluster, work.getOrDefault(false, List.of()));
        var provider = startPools();
        cluster.runUntil(() -> {
            scheduleTick();
            return isOver() || time.waited() > waitSecondsMax;
        });
        if (!isOver()) {
            return Optional.empty();
        }
        jobs.close();
        services.close();
        for (var rental : provider.rentals()) {
            var order = rental.order();
            var resources = new TreeMap<String, Double>();
            order.type()
                    .resources()
                    .scalars()
                    .byName()
                    .keySet()
                    .forEach(
                            name -> resources.put(name, order.type().resources().units(name)));
            ledger.machine(
                    new Fleet.Stay(
                            Timeline.seconds(rental.fromMillis()),
                            Timeline.seconds(rental.toMillis()),
                            resources,
                            order.attributes()),
                    History.Pool.price(scenario.pools, order.attributes()));
        }
        return Optional.of(ledger.outcome());
    }

    /** The master's deadlines pass only at an event. They matter only while work waits, so a quiet month takes little time. */
    private void scheduleTick() {
        long now = cluster.clock().millis();
        if (tickMillis <= now && (time.waiting() > 0 || !scenario.pools.isEmpty())) {
            tickMillis = (now / tick.toMillis() + 1) * tick.toMillis();
            cluster.clock().at(tickMillis, () -> {});
        }
    }

    private boolean isOver() {
        lastBusy = jobs.isAnyRunning() ? time.now() : Math.max(lastBusy, time.lastLaunch());
        return time.now() > header.seconds()
                && ((jobs.areFinished() && time.waiting() == 0)
                        || time.now() > Math.max(lastBusy, header.seconds()) + STALLED_SECONDS);
    }

    private void schedule(Fleet.Stay stay) {
        ledger.machine(stay, Optional.empty());
        var amounts = new HashMap<String, Value>();
        stay.resources().forEach((name, amount) -> amounts.put(name, Value.Scalar.of(amount)));
        var attributes = new HashMap<>(stay.attributes());
        attributes.remove(MachineAttributes.MACHINE); // Its pool is gone, and the other pools would delete it.
        time.at(stay.from() == 0 ? Timeline.SETUP : stay.from(), () -> {
            var agent = addAgent(Resources.of(amounts), attributes);
            if (Double.isFinite(stay.to())) {
                time.at(stay.to(), agent::drain);
            }
        });
    }

    private ReplayAgent addAgent(Resources resources, Map<String, String> attributes) {
        var agent = cluster.addAgent(
                resources.with(Resources.PORTS, PORTS),
                attributes,
                task -> jobs.start(task).or(() -> services.start(task)).orElseThrow());
        if (reclaims) {
            extensions.reclaim(agent);
        }
        return agent;
    }

    private ReplayProvider startPools() {
        var provider = new ReplayProvider(cluster.clock(), scenario::bootTime, this::addAgent);
        if (!scenario.pools.isEmpty()) {
            var scheduler = cluster.install(new PoolsSchedulerFactory());
            scheduler.rentFrom(provider);
            for (int i = 0; i < scenario.pools.size(); i++) {
                var json = Definitions.pool(scenario.pools.get(i), "replay" + i);
                time.at(Timeline.SETUP, () -> scheduler.submit("pool", json));
            }
        }
        return provider;
    }
}
