package io.moorage.agent.daemon.volumes.guard;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The process that kills tasks whose lease has expired, whatever the agent does. After the agent has exited, it continues
 * until the tasks are gone or the agent's next run has taken their lease over.
 */
public final class LeaseWatchdog {
    private static final Duration TICK = Duration.ofMillis(250);

    /** A working agent kills first, so that the task's status names the cause. The master waits 5 s longer than a lease. */
    private static final Duration DELAY = Duration.ofSeconds(1);

    /** A container that was starting when the agent died may appear this much later. */
    private static final Duration LATE_START = Duration.ofMinutes(1);

    private record Lease(Duration until, List<GuardedTask> tasks) {}

    private LeaseWatchdog() {}

    static String line(String name, Duration until, List<GuardedTask> tasks) {
        return Stream.concat(Stream.of(name, until.toString()), tasks.stream().map(GuardedTask::format))
                .collect(Collectors.joining(" "));
    }

    /** Runs the watchdog. The arguments are the directory of the copies, and the ID of the agent's run. */
    public static void main(String[] arguments) throws InterruptedException {
        var leases = new ConcurrentHashMap<String, Lease>();
        var agent = GuardProcess.listen(line -> {
            var fields = line.split(" ", -1);
            var tasks = Stream.of(fields).skip(2).map(GuardedTask::parse).toList();
            leases.compute(
                    fields[0], (name, old) -> tasks.isEmpty() ? null : new Lease(Duration.parse(fields[1]), tasks));
        });
        while (agent.isAlive() || !leases.isEmpty()) {
            if (!agent.isAlive()) {
                leases.entrySet()
                        .removeIf(entry -> isUnused(entry.getValue())
                                || LeaseFile.read(Path.of(arguments[0], entry.getKey()))
                                        .filter(file -> !file.run().equals(arguments[1]))
                                        .isPresent());
            }
            leases.values().stream()
                    .filter(lease -> isPast(lease, DELAY))
                    .flatMap(lease -> lease.tasks().stream())
                    .forEach(LeaseWatchdog::kill);
            Thread.sleep(TICK);
        }
    }

    private static boolean isPast(Lease lease, Duration delay) {
        return Proc.uptime().compareTo(lease.until().plus(delay)) >= 0;
    }

    private static boolean isUnused(Lease lease) {
        return lease.tasks().stream()
                .allMatch(task -> (task.pid() > 0 || isPast(lease, LATE_START))
                        && !task.firstProcessRuns()
                        && task.processes().isEmpty());
    }

    private static void kill(GuardedTask task) {
        try {
            task.kill();
        } catch (IOException | RuntimeException e) {
            // The next tick tries again, and the other tasks must not wait for this one.
        }
    }
}
