package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.LaunchToken;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Stops all task processes of an agent that is no longer running. Needs neither root nor a live keeper. */
public final class ProcessShutdown {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration KILLING_MAX = Duration.ofSeconds(10);

    /**
     * A task to stop.
     *
     * @param token its launch token; empty if unknown
     * @param pid its first process; 0 unless known to be running
     */
    public record Task(String token, long pid, Duration gracePeriod) {}

    private final Map<Task, TaskProcesses> tasks = new LinkedHashMap<>();
    private final List<ProcessHandle> keeper;
    private final Duration longestGrace;

    /**
     * Prepares the shutdown.
     *
     * @param keeper adopts every orphan, so its descendants include processes that cannot be traced to a task
     * @param orphanGrace the minimum grace period of such processes
     */
    public ProcessShutdown(List<Task> tasks, Optional<ProcessHandle> keeper, Duration orphanGrace) {
        tasks.forEach(task -> this.tasks.put(task, new TaskProcesses(task.token(), task.pid(), true)));
        this.keeper = keeper.stream().toList();
        longestGrace = Stream.concat(Stream.of(orphanGrace), tasks.stream().map(Task::gracePeriod))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Sends SIGTERM, then SIGKILL after each task's grace period. Returns the number of tasks that had processes. */
    public int run() throws InterruptedException {
        var table = ProcessTable.read(LaunchToken.VARIABLE);
        long running = tasks.values().stream()
                .filter(task -> !task.update(table).isEmpty())
                .count();
        gracePeriods(table).keySet().forEach(ProcessHandle::destroy);
        long start = System.nanoTime();
        // A scan misses a process that forks and exits meanwhile, so a second scan confirms that none is left.
        int emptyScans = 0;
        while (emptyScans < 2) {
            var remaining = gracePeriods(ProcessTable.read(LaunchToken.VARIABLE));
            var elapsed = Duration.ofNanos(System.nanoTime() - start);
            remaining.forEach((process, grace) -> {
                if (elapsed.compareTo(grace) >= 0) {
                    process.destroyForcibly();
                }
            });
            if (elapsed.compareTo(longestGrace.plus(KILLING_MAX)) > 0) {
                break;
            }
            emptyScans = remaining.isEmpty() ? emptyScans + 1 : 0;
            Thread.sleep(remaining.isEmpty() ? Duration.ZERO : POLL);
        }
        return (int) running;
    }

    private Map<ProcessHandle, Duration> gracePeriods(ProcessTable table) {
        var periods = new LinkedHashMap<ProcessHandle, Duration>();
        tasks.forEach((task, processes) ->
                processes.update(table).forEach(entry -> periods.put(entry.handle(), task.gracePeriod())));
        table.find(Set.of(), Set.of(), keeper).forEach(entry -> periods.putIfAbsent(entry.handle(), longestGrace));
        keeper.forEach(periods::remove);
        return periods;
    }
}
