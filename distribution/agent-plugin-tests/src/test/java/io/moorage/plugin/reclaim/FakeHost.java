package io.moorage.plugin.reclaim;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.HostSample;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/** A source of samples for an agent with 8 CPUs and 8,000 MiB, whose tasks' use a test sets. */
final class FakeHost {
    final Map<String, Task> tasks = new LinkedHashMap<>();
    /** The memory that tasks can use; 0 if the host does not report what is available. */
    long physicalMib = 16_000;

    private Duration time = Duration.ofSeconds(-1234);

    Task regular(String id, double cpus, double memMib) {
        return tasks.computeIfAbsent(id, key -> new Task(false, Resources.of(cpus, memMib, 0)));
    }

    Task revocable(String id, double cpus, double memMib) {
        return tasks.computeIfAbsent(id, key -> new Task(true, Resources.of(cpus, memMib, 0)));
    }

    HostSample after(int seconds) {
        return after(Duration.ofSeconds(seconds));
    }

    HostSample after(Duration interval) {
        time = time.plus(interval);
        long usedMib = tasks.values().stream().mapToLong(task -> task.memMib).sum();
        return new HostSample(
                time,
                interval,
                Resources.of(8, 8000, 0),
                physicalMib == 0 ? OptionalLong.empty() : OptionalLong.of((physicalMib - usedMib) << 20),
                tasks.entrySet().stream()
                        .map(task -> task.getValue().sample(task.getKey(), interval))
                        .toList());
    }

    static final class Task {
        private final boolean revocable;
        private final Resources requested;
        private Duration age = Duration.ZERO;
        double cpus;
        long memMib;
        double cpuWait;
        double memWait;
        boolean terminating;

        private Task(boolean revocable, Resources requested) {
            this.revocable = revocable;
            this.requested = requested;
        }

        Task using(double usedCpus, long usedMib) {
            cpus = usedCpus;
            memMib = usedMib;
            return this;
        }

        Task aged(int seconds) {
            age = Duration.ofSeconds(seconds);
            return this;
        }

        private ContainerSample sample(String id, Duration interval) {
            age = age.plus(interval);
            return new ContainerSample(
                    new ContainerId(id), revocable, requested, age, cpus, memMib << 20, cpuWait, memWait, terminating);
        }
    }
}
