package io.moorage.agent.runtime.isolation;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads how long processes waited. See accounting/psi and scheduler/sched-stats in the kernel's documentation. */
final class WaitTimes {
    /** Each thread costs a file read in every sample. */
    private static final int THREADS_MAX = 512;

    private WaitTimes() {}

    /** Returns the time in which some process of a cgroup was stalled; empty if the kernel does not track pressure. */
    static Optional<Duration> stalled(Path pressure) {
        return ContainerUsage.lines(pressure).stream()
                .filter(line -> line.matches("some .* total=\\d{1,18}"))
                .map(line -> Duration.of(Long.parseLong(line.substring(line.lastIndexOf('=') + 1)), ChronoUnit.MICROS))
                .findFirst();
    }

    /** Returns the time that the live threads of some processes spent on a run queue. */
    static Duration queued(Stream<Long> pids) {
        return Duration.ofNanos(pids.flatMap(pid -> Stream.ofNullable(new File("/proc/" + pid + "/task").listFiles()))
                .flatMap(Arrays::stream)
                .limit(THREADS_MAX)
                .flatMap(thread -> ContainerUsage.lines(thread.toPath().resolve("schedstat")).stream())
                .mapToLong(line -> Long.parseLong(line.split(" ", -1)[1]))
                .sum());
    }
}
