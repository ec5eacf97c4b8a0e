package io.moorage.agent.daemon.volumes.guard;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Tasks that are frozen together. A watchdog thaws them if the agent exits, or hangs beyond the limit. One thread. */
public final class Freeze implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(2);
    private static final Duration WATCHDOG_DELAY = Duration.ofSeconds(1);

    private final List<Freezer> freezers;
    private final GuardProcess watchdog;
    private final Duration limit;
    private final long startNanos;

    /** Starts the watchdog and the clock. */
    public Freeze(List<GuardedTask> tasks, Duration limit) throws IOException {
        if (tasks.stream().anyMatch(task -> task.image() && task.processes().isEmpty())) {
            throw new IOException("a task has just exited, or its processes are not visible to the agent");
        }
        this.limit = limit;
        freezers = tasks.stream().map(Freezer::of).toList();
        watchdog = new GuardProcess(Freeze.class, limit.toString());
        startNanos = System.nanoTime();
        for (var task : tasks) {
            watchdog.send(task.format());
        }
    }

    /** Returns once all processes have stopped. */
    public void begin() throws IOException, InterruptedException {
        for (var freezer : freezers) {
            while (!freezer.freeze()) {
                Thread.sleep(Collections.min(List.of(POLL, remaining())));
            }
        }
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Returns the time that is left, or throws if the watchdog may have thawed the tasks. */
    public Duration remaining() throws IOException {
        var left = limit.minus(elapsed());
        if (!left.isPositive()) {
            throw exceeded();
        }
        return left;
    }

    public IOException exceeded() {
        return new IOException(
                "the files were not copied within the freeze limit of %s s. Raise 'freeze', use hooks with 'freeze: off', or move the volume to btrfs or XFS"
                        .formatted(limit.toMillis() / 1000.0));
    }

    /** Thaws the tasks. If that fails, the watchdog tries again. */
    @Override
    public void close() throws IOException {
        try {
            for (var freezer : freezers) {
                freezer.thaw();
            }
            watchdog.kill();
        } finally {
            watchdog.detach();
        }
    }

    /** Thaws a task that may be frozen, and returns whether that worked. */
    public static boolean thaw(GuardedTask task) {
        try {
            Freezer.of(task).thaw();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Runs the watchdog. Its argument is the limit, which counts from the first task. */
    public static void main(String[] arguments) throws InterruptedException {
        var tasks = new CopyOnWriteArrayList<GuardedTask>();
        var agent = GuardProcess.listen(line -> tasks.add(GuardedTask.parse(line)));
        while (tasks.isEmpty() && agent.isAlive()) {
            agent.join(POLL);
        }
        agent.join(Duration.parse(arguments[0]));
        boolean exited = false;
        while (!exited) {
            exited = agent.join(WATCHDOG_DELAY);
            tasks.forEach(Freeze::thaw);
        }
    }
}
