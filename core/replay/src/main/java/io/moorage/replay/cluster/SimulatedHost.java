package io.moorage.replay.cluster;

import io.moorage.api.ContainerId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.HostSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/**
 * The kernel of a simulated agent. Regular tasks get CPU first and revocable tasks share the rest, as under {@code
 * cpu.idle}. A task that gets less CPU than it wants runs proportionally longer.
 */
final class SimulatedHost {
    private static final double SECONDS_TOLERANCE = 1e-6;

    private final Resources capacity;
    private final List<Container> containers = new ArrayList<>();
    private long millis;

    SimulatedHost(Resources capacity) {
        this.capacity = capacity;
    }

    List<Container> containers() {
        return containers;
    }

    /** Runs the containers until the given time, with the CPUs that {@link #shareCpus} gave them. */
    void runUntil(long untilMillis) {
        double elapsed = (untilMillis - millis) / 1000.0;
        millis = untilMillis;
        for (var container : containers) {
            double progress = Math.min(container.remaining, elapsed * container.speed);
            container.remaining -= progress;
            container.cpuSeconds += elapsed * container.speed * container.wanted;
            container.waitSeconds += elapsed * (1 - container.speed);
            container.program.ran(elapsed, progress);
        }
    }

    /** Divides the CPUs, and returns the seconds until the next container finishes. */
    double shareCpus() {
        containers.forEach(container -> container.wanted = container.program.cpus());
        containers.sort(Comparator.comparingDouble(container -> container.wanted));
        share(true, share(false, capacity.units(Resources.CPUS)));
        double next = Double.POSITIVE_INFINITY;
        for (var container : containers) {
            next = Math.min(next, container.finished() ? 0 : container.remaining / container.speed);
        }
        return next;
    }

    /** Gives equal shares, from the smallest demand upwards, and returns what is left. */
    private double share(boolean revocable, double cpus) {
        int waiting = 0;
        for (var container : containers) {
            waiting += container.revocable == revocable ? 1 : 0;
        }
        for (var container : containers) {
            if (container.revocable == revocable) {
                double given = Math.min(container.wanted, cpus / waiting--);
                container.speed = container.wanted == 0 ? 1 : given / container.wanted;
                cpus -= given;
            }
        }
        return cpus;
    }

    /** Returns the usage since the previous sample. */
    HostSample sample(Duration interval) {
        double seconds = interval.toMillis() / 1000.0;
        var samples = new ArrayList<ContainerSample>(containers.size());
        for (var container : containers) {
            double memMib = container.program.memMib().orElse(container.requested.units(Resources.MEM));
            samples.add(new ContainerSample(
                    container.id,
                    container.revocable,
                    container.requested,
                    Duration.ofMillis(millis - container.startMillis),
                    container.cpuSeconds / seconds,
                    (long) (memMib * (1 << 20)),
                    Math.min(1, container.waitSeconds / seconds),
                    0,
                    false));
            container.cpuSeconds = 0;
            container.waitSeconds = 0;
        }
        return new HostSample(Duration.ofMillis(millis), interval, capacity, OptionalLong.empty(), samples);
    }

    /** A running task. */
    static final class Container {
        final FrameworkId frameworkId;
        final TaskId taskId;
        final ContainerId id;
        final TaskProgram program;
        private final boolean revocable;
        private final Resources requested;
        private final long startMillis;
        private double remaining;
        private double wanted;
        private double speed;
        private double cpuSeconds;
        private double waitSeconds;

        Container(ContainerId id, FrameworkId frameworkId, TaskInfo task, TaskProgram program, long startMillis) {
            this.id = id;
            this.frameworkId = frameworkId;
            this.program = program;
            this.startMillis = startMillis;
            taskId = task.taskId();
            revocable = task.resources().anyRevocable();
            requested = task.resources().scalars();
            remaining = program.seconds();
        }

        boolean finished() {
            return remaining < SECONDS_TOLERANCE;
        }
    }
}
