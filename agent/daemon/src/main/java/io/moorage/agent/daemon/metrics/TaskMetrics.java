package io.moorage.agent.daemon.metrics;

import io.moorage.agent.engine.AgentImage;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.endpoints.metrics.Scrape;
import io.moorage.link.LaunchTerms;
import io.moorage.link.PluginTraits;
import io.moorage.link.WorkloadName;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The series of each running task. The tasks of a custom executor share a container, so they are reported together. */
final class TaskMetrics {
    static final int TASKS_MAX = 1_000;

    /** Short tasks would create many series with a single sample. */
    static final Duration AGE_MIN = Duration.ofSeconds(10);

    private static final double BYTES_PER_MIB = 1024 * 1024;

    private static final List<Statistic> STATISTICS = List.of(
            new Statistic("cpus_user_time_secs", "cpu_seconds_total", "User and system CPU time."),
            new Statistic("cpus_system_time_secs", "cpu_seconds_total", "User and system CPU time."),
            new Statistic("cpus_limit", "cpu_limit_cores", "Enforced CPU limit."),
            new Statistic("cpus_nr_periods", "cpu_periods_total", "Enforcement periods of the CPU limit."),
            new Statistic(
                    "cpus_nr_throttled", "cpu_throttled_periods_total", "Periods in which the CPU limit was reached."),
            new Statistic("cpus_throttled_time_secs", "cpu_throttled_seconds_total", "Time spent throttled."),
            new Statistic("mem_rss_bytes", "memory_rss_bytes", "Resident and shared memory, without the page cache."),
            new Statistic("mem_cache_bytes", "memory_cache_bytes", "Page cache."),
            new Statistic("disk_used_bytes", "disk_used_bytes", "Sandbox, writable layer and Docker's log."),
            new Statistic("threads", "threads", "Threads of all processes."),
            new Statistic(
                    "net_rx_bytes", "network_receive_bytes_total", "Bytes received on the container's own network."),
            new Statistic(
                    "net_tx_bytes", "network_transmit_bytes_total", "Bytes sent on the container's own network."));

    private record Statistic(String mesosName, String name, String help) {}

    /** A running container, with the ID of its task or custom executor. */
    record Container(FrameworkId frameworkId, String id, TaskInfo task, LaunchTerms terms, long pid, Instant since) {}

    private TaskMetrics() {}

    static List<Container> containers(AgentImage image) {
        var tasks = image.heldTasks()
                .filter(held -> held.live() && !held.hosted())
                .map(held -> new Container(
                        held.frameworkId(),
                        held.taskId().value(),
                        held.container().orElseThrow().task(),
                        held.terms(),
                        held.pid().orElse(0L),
                        held.since().orElse(Instant.EPOCH)));
        var executors = image.heldExecutors().stream()
                .filter(held -> held.info().custom())
                .map(held -> new Container(
                        held.key().frameworkId(),
                        held.key().executorId().value(),
                        held.sized().task(),
                        held.terms(),
                        held.pid(),
                        Instant.EPOCH));
        return Stream.concat(tasks, executors)
                .filter(container -> container.pid() != 0)
                .toList();
    }

    static void collect(
            Scrape scrape, List<Container> containers, LongFunction<? extends Map<String, Number>> usage, Instant now) {
        var eligible = containers.stream()
                .filter(container -> !container.since().plus(AGE_MIN).isAfter(now))
                .sorted(Comparator.comparing(Container::since))
                .toList();
        scrape.gauge(
                "moorage_agent_tasks_omitted",
                "Tasks beyond the limit for per-task series.",
                Math.max(0, eligible.size() - TASKS_MAX));
        eligible.stream().limit(TASKS_MAX).forEach(container -> {
            var labels = labels(container);
            addRequests(scrape, container.task(), labels);
            addUsage(scrape, usage.apply(container.pid()), labels);
        });
    }

    static String frameworkName(LaunchTerms terms) {
        return WorkloadName.shortened(terms.framework().map(FrameworkInfo::name).orElse(""));
    }

    private static String[] labels(Container container) {
        return new String[] {
            "task_id", container.id(),
            "framework_id", container.frameworkId().value(),
            "framework", frameworkName(container.terms()),
            "workload",
                    WorkloadName.of(traits(container.terms()), container.task()).id(),
            "role", container.terms().role().map(Role::value).orElse("")
        };
    }

    /** Agents do not receive plugin IDs. Only frameworks on the Mesos API are sent TASK_STARTING. */
    private static PluginTraits traits(LaunchTerms terms) {
        return terms.startingState()
                ? PluginTraits.EXTERNAL
                : terms.framework().map(PluginTraits::ofPlugin).orElse(PluginTraits.NONE);
    }

    private static void addRequests(Scrape scrape, TaskInfo task, String[] labels) {
        var requested = task.resources().flattened();
        long memBytes = Math.round(requested.units(Resources.MEM) * BYTES_PER_MIB);
        scrape.gauge("moorage_task_cpu_request_cores", "Allocated CPUs.", requested.units(Resources.CPUS), labels);
        scrape.gauge("moorage_task_memory_request_bytes", "Allocated memory.", memBytes, labels);
        long limit = task.limits().memBytes().orElse(memBytes);
        if (limit > 0 && limit != TaskLimits.UNBOUNDED) {
            scrape.gauge("moorage_task_memory_limit_bytes", "Memory limit.", limit, labels);
        }
    }

    private static void addUsage(Scrape scrape, Map<String, Number> usage, String[] labels) {
        for (var statistic : STATISTICS) {
            var name = "moorage_task_" + statistic.name();
            var value = usage.get(statistic.mesosName());
            if (value == null) {
                continue;
            }
            if (name.endsWith("_total")) {
                scrape.counter(name, statistic.help(), value, labels);
            } else {
                scrape.gauge(name, statistic.help(), value, labels);
            }
        }
    }
}
