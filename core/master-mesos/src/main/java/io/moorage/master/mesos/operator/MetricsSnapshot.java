package io.moorage.master.mesos.operator;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.api.Value.Scalar;
import io.moorage.endpoints.HostMetrics;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.history.Counts;
import io.moorage.master.history.Tally;
import io.moorage.master.loop.Lane;
import io.moorage.master.loop.Latencies;
import io.moorage.master.loop.LoopStatistics;
import io.moorage.master.loop.Published;
import io.moorage.master.reclaim.Lending;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The metrics that Moorage has of those of Mesos, by Mesos' names. Counters begin with a leadership, as those of a Mesos master begin with its
 * process.
 */
final class MetricsSnapshot {
    private static final List<String> MEASURED = List.of(Resources.CPUS, Resources.GPUS, Resources.MEM, Resources.DISK);

    /** Told also while there are no agents. */
    private static final List<String> ALWAYS = List.of(Resources.CPUS, Resources.MEM, Resources.DISK);

    private static final double MEDIAN = 0.5;
    private static final Map<String, Double> QUANTILES = Map.of(
            "min",
            Double.MIN_VALUE,
            "p50",
            MEDIAN,
            "p90",
            0.9,
            "p95",
            0.95,
            "p99",
            0.99,
            "p999",
            0.999,
            "p9999",
            0.9999,
            "max",
            1.0);
    private static final double MILLIS = 1_000;

    private final SortedMap<String, Double> metrics = new TreeMap<>();

    private MetricsSnapshot() {}

    static SortedMap<String, Double> of(ThisMaster master, ClusterHistory clusterHistory, Published published) {
        var snapshot = new MetricsSnapshot();
        var cluster = new Cluster(published, clusterHistory);
        var now = Instant.now();
        snapshot.put("master/elected", published.leads() ? 1 : 0);
        snapshot.put("registrar/log/recovered", published.leads() ? 1 : 0); // who leads has read all of it
        snapshot.put(
                "master/uptime_secs", Duration.between(master.started(), now).toMillis() / 1000.0);
        snapshot.put(
                "master/outstanding_offers", published.state().live().offers().size());
        snapshot.put(
                "master/operator_event_stream_subscribers", master.followers().getAsInt());
        snapshot.agents(cluster);
        snapshot.frameworks(cluster);
        snapshot.refusals(cluster, now);
        snapshot.counted(clusterHistory.counts().tally());
        snapshot.tasks(cluster);
        cluster.everyFramework().forEach(framework -> snapshot.metrics.putAll(FrameworkMetrics.of(framework)));
        snapshot.loop(master.statistics(), master.waiting());
        snapshot.resources(cluster);
        snapshot.roles(cluster);
        HostMetrics.read(snapshot::put);
        return snapshot.metrics;
    }

    private void put(String name, double value) {
        metrics.put(name, value);
    }

    private void agents(Cluster cluster) {
        long connected = cluster.agents().stream()
                .map(Cluster.Agent::live)
                .filter(LiveAgent::connected)
                .count();
        long active = cluster.agents().stream().filter(Cluster.Agent::active).count();
        put("master/slaves_connected", connected);
        put("master/slaves_disconnected", cluster.agents().size() - connected);
        put("master/slaves_active", active);
        put("master/slaves_inactive", cluster.agents().size() - active);
        put("master/slaves_unreachable", cluster.unreachableAgents());
    }

    private void frameworks(Cluster cluster) {
        var frameworks = cluster.frameworks();
        long connected =
                frameworks.stream().filter(Cluster.Framework::connected).count();
        for (var name : List.of("connected", "active")) {
            put("master/frameworks_" + name, connected);
        }
        for (var name : List.of("disconnected", "inactive")) {
            put("master/frameworks_" + name, frameworks.size() - connected);
        }
    }

    private void refusals(Cluster cluster, Instant now) {
        for (var framework : cluster.frameworks()) {
            for (var role : framework.decided().info().roles()) {
                metrics.merge(
                        "allocator/mesos/offer_filters/roles/%s/active".formatted(role.value()),
                        (double) framework.past().refusals(role, now),
                        Double::sum);
            }
        }
    }

    private void counted(Tally tally) {
        Counts.OF_MASTER.forEach(name -> put(name, 0));
        tally.forEach(this::put);
    }

    /** Those that are not over are as many as there are; the others as there have been. */
    private void tasks(Cluster cluster) {
        for (var state : TaskState.values()) {
            if (state != TaskState.TASK_UNKNOWN) {
                metrics.putIfAbsent(name(state), 0.0);
            }
        }
        for (var framework : cluster.frameworks()) {
            Stream.concat(framework.present().stream(), framework.unreachable().stream())
                    .filter(task -> !task.state().terminal())
                    .forEach(task -> metrics.merge(name(task.state()), 1.0, Double::sum));
        }
    }

    private static String name(TaskState state) {
        return "master/tasks_" + state.name().substring("TASK_".length()).toLowerCase(Locale.ROOT);
    }

    private void resources(Cluster cluster) {
        var total = Resources.sum(cluster.agents().stream()
                .map(agent -> agent.live().info().resources())
                .toList());
        var used = Resources.sum(
                cluster.agents().stream().map(agent -> agent.live().used()).toList());
        var oversubscribed = Resources.sum(cluster.agents().stream()
                .map(agent -> agent.total().revocable())
                .toList());
        share("", total.nonRevocable().flattened(), used.nonRevocable().flattened());
        share("_revocable", oversubscribed.flattened(), used.revocable().flattened());
        var held = Resources.sum(cluster.agents().stream()
                        .flatMap(agent -> Stream.of(
                                Lending.allocated(agent.live()), Lending.allocated(agent.live(), agent.offered())))
                        .toList())
                .flattened();
        var names = new TreeSet<>(total.scalars().byName().keySet());
        names.addAll(ALWAYS);
        names.forEach(name -> {
            put(
                    "allocator/mesos/resources/%s/total".formatted(name),
                    total.scalars().units(name));
            put("allocator/mesos/resources/%s/offered_or_allocated".formatted(name), held.units(name));
        });
    }

    private void share(String kind, Resources total, Resources used) {
        var names = new TreeSet<>(MEASURED);
        names.addAll(total.scalars().byName().keySet());
        for (var name : names) {
            var prefix = "master/" + name + kind;
            put(prefix + "_total", total.units(name));
            put(prefix + "_used", used.units(name));
            put(prefix + "_percent", total.units(name) == 0 ? 0 : used.units(name) / total.units(name));
        }
    }

    private void roles(Cluster cluster) {
        for (var role : cluster.roles()) {
            var prefix = "allocator/mesos/quota/roles/%s/resources/"
                    .formatted(role.role().value());
            var quota = role.decided().quota();
            if (!quota.equals(Quota.NONE)) {
                quota.guarantees().forEach((name, amount) -> put(prefix + name + "/guarantee", amount.units()));
                quota.limits().forEach((name, amount) -> put(prefix + name + "/limit", amount.units()));
            }
            RoleTotals.withoutPorts(role.totals().consumedOrOffered).forEach((name, held) -> {
                put(
                        prefix + name + "/consumed",
                        role.totals().consumed.getOrDefault(name, Scalar.of(0)).units());
                put(prefix + name + "/offered_or_allocated", held.units());
            });
        }
    }

    /** Where Mesos' master and its allocator have a queue each, Moorage has the lanes of one loop; it makes offers, too. */
    private void loop(LoopStatistics statistics, ToIntFunction<Lane> waiting) {
        timer("registrar/state_store_ms", statistics.commits());
        put("registrar/queued_operations", statistics.parkedTurns());
        timer("allocator/mesos/allocation_run_ms", statistics.offerCycles());
        timer("allocator/mesos/allocation_run_latency_ms", statistics.lag());
        put("master/event_queue_messages", waiting.applyAsInt(Lane.CALLS));
        put("master/event_queue_http_requests", waiting.applyAsInt(Lane.PLUGINS) + waiting.applyAsInt(Lane.READS));
        for (var queue : List.of("master", "allocator", "allocator/mesos")) {
            put(queue + "/event_queue_dispatches", waiting.applyAsInt(Lane.LIVENESS));
        }
    }

    private void timer(String name, Latencies measured) {
        put(name, measured.quantile(MEDIAN) * MILLIS);
        put(name + "/count", measured.count());
        QUANTILES.forEach((suffix, fraction) -> put(name + "/" + suffix, measured.quantile(fraction) * MILLIS));
    }
}
