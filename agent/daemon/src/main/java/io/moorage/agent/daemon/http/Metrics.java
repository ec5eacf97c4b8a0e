package io.moorage.agent.daemon.http;

import io.moorage.api.Resources;
import io.moorage.api.TaskState;
import io.moorage.endpoints.HostMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The metrics that there are of those of Mesos' agents, by Mesos' names. Tasks and their statuses are counted over those that are still known. */
final class Metrics {
    private static final List<String> MEASURED = List.of(Resources.CPUS, Resources.GPUS, Resources.MEM, Resources.DISK);
    private static final List<TaskState> COUNTED = List.of(
            TaskState.TASK_STAGING,
            TaskState.TASK_STARTING,
            TaskState.TASK_RUNNING,
            TaskState.TASK_KILLING,
            TaskState.TASK_FINISHED,
            TaskState.TASK_FAILED,
            TaskState.TASK_KILLED,
            TaskState.TASK_LOST,
            TaskState.TASK_GONE);

    /** What an agent does not have and tools ask for all the same: some report nothing at all where one is missing. */
    private static final List<String> NEVER = List.of(
            "containerizer/fetcher/cache_size_total_bytes",
            "containerizer/fetcher/cache_size_used_bytes",
            "containerizer/mesos/container_destroy_errors",
            "containerizer/mesos/provisioner/remove_container_errors",
            "resource_provider_manager/events/disconnect",
            "resource_provider_manager/events/subscribe",
            "resource_provider_manager/subscribed",
            "slave/executors_registering",
            "slave/executors_terminating",
            "slave/invalid_framework_messages",
            "slave/invalid_status_updates",
            "slave/recovery_errors",
            "slave/valid_framework_messages");

    private final SortedMap<String, Double> metrics = new TreeMap<>();

    private Metrics() {}

    static SortedMap<String, Double> of(ThisAgent agent) {
        var snapshot = new Metrics();
        var image = agent.image().get();
        var held = agent.held(image);
        var over = agent.completed(image);
        snapshot.put("slave/registered", image.agentId().isPresent() ? 1 : 0);
        snapshot.put(
                "slave/uptime_secs",
                Duration.between(agent.started(), Instant.now()).toMillis() / 1000.0);
        snapshot.put("slave/frameworks_active", image.tasks().size());
        long running = image.executors().size()
                + held.stream()
                        .filter(task ->
                                task.held().live() && task.held().executorKey().isEmpty())
                        .count();
        NEVER.forEach(name -> snapshot.put(name, 0));
        snapshot.put("slave/executors_running", running);
        snapshot.put(
                "slave/executors_terminated", ExecutorView.all(agent, image).size() - running);
        snapshot.put(
                "slave/valid_status_updates",
                Stream.concat(held.stream(), over.stream())
                        .mapToInt(task -> task.statuses().size())
                        .sum());
        COUNTED.forEach(state -> snapshot.put(name(state), 0));
        held.forEach(snapshot::count);
        over.forEach(snapshot::count);
        var total = agent.info().resources().withConverted(image.converted());
        snapshot.share(
                "",
                total.nonRevocable().flattened(),
                image.used().nonRevocable().flattened());
        snapshot.share(
                "_revocable",
                total.revocable().flattened().plus(agent.reclaimed().get()),
                image.used().revocable().flattened());
        snapshot.metrics.putAll(agent.counted().get());
        HostMetrics.read(snapshot::put);
        return snapshot.metrics;
    }

    private void put(String name, double value) {
        metrics.put(name, value);
    }

    private void count(TaskView task) {
        metrics.merge(name(task.held().state()), 1.0, Double::sum);
    }

    private static String name(TaskState state) {
        return "slave/tasks_" + state.name().substring("TASK_".length()).toLowerCase(Locale.ROOT);
    }

    private void share(String kind, Resources total, Resources used) {
        var names = new TreeSet<>(MEASURED);
        names.addAll(total.scalars().byName().keySet());
        for (var name : names) {
            var prefix = "slave/" + name + kind;
            put(prefix + "_total", total.units(name));
            put(prefix + "_used", used.units(name));
            put(prefix + "_percent", total.units(name) == 0 ? 0 : used.units(name) / total.units(name));
        }
    }
}
