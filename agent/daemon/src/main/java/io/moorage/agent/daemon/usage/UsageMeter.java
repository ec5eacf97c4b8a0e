package io.moorage.agent.daemon.usage;

import io.moorage.api.TaskKey;
import io.moorage.api.TaskUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** Derives the usage of tasks from successive readings of their containers' counters. Not thread-safe. */
final class UsageMeter {
    private Map<Long, Double> cpuSecondsByPid = Map.of();

    /** Measures the containers, given by first process. The tasks of one container get equal parts of its usage. */
    List<TaskUsage> measure(
            Map<Long, List<TaskKey>> containers,
            LongFunction<? extends Map<String, Number>> statistics,
            Duration elapsed) {
        var usage = new ArrayList<TaskUsage>();
        var readings = new HashMap<Long, Double>();
        containers.forEach((pid, tasks) -> {
            var counters = statistics.apply(pid);
            if (counters.isEmpty()) {
                return;
            }
            double cpuSeconds = counters.getOrDefault("cpus_user_time_secs", 0).doubleValue()
                    + counters.getOrDefault("cpus_system_time_secs", 0).doubleValue();
            readings.put(pid, cpuSeconds);
            var before = cpuSecondsByPid.get(pid);
            // Without a cgroup, the sum falls when a process leaves the task's process tree.
            if (before != null && before <= cpuSeconds) {
                double cpus = (cpuSeconds - before) * 1e9 / elapsed.toNanos();
                long memBytes = counters.getOrDefault("mem_rss_bytes", 0).longValue();
                tasks.forEach(task -> usage.add(new TaskUsage(task, cpus / tasks.size(), memBytes / tasks.size())));
            }
        });
        cpuSecondsByPid = readings;
        return usage;
    }
}
