package io.moorage.spark;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What an application and each of its executors are working on, according to Spark's events. Thread-safe. */
final class Activity {
    /** A shorter pause is only a gap between two tasks or jobs. */
    static final Duration IDLE_AFTER = Duration.ofSeconds(1);

    private static final class Work {
        private final Set<Long> running = new HashSet<>();
        private Instant lastEnd;

        Work(Instant lastEnd) {
            this.lastEnd = lastEnd;
        }

        void end(long id, Instant now) {
            running.remove(id);
            lastEnd = now;
        }

        boolean isIdle(Instant now) {
            return running.isEmpty() && !now.isBefore(lastEnd.plus(IDLE_AFTER));
        }
    }

    private final int tasksPerExecutor;
    private final InstantSource clock;
    private final Work jobs = new Work(Instant.MIN);
    private final Map<String, Work> executors = new HashMap<>();
    private final Map<Integer, Integer> unfinishedByStage = new HashMap<>();
    private int peak;

    Activity(int tasksPerExecutor, InstantSource clock) {
        this.tasksPerExecutor = tasksPerExecutor;
        this.clock = clock;
    }

    synchronized void jobStarted(int job) {
        peak = peak();
        jobs.running.add((long) job);
    }

    synchronized void jobEnded(int job) {
        jobs.end(job, clock.instant());
        if (jobs.running.isEmpty()) {
            unfinishedByStage.clear();
        }
    }

    synchronized void stageStarted(int stage, int tasks) {
        unfinishedByStage.put(stage, tasks);
        peak = Math.max(peak, needed());
    }

    synchronized void stageEnded(int stage) {
        unfinishedByStage.remove(stage);
    }

    synchronized void executorAdded(String executorId) {
        executors.put(executorId, new Work(clock.instant()));
    }

    synchronized void executorRemoved(String executorId) {
        executors.remove(executorId);
    }

    synchronized void taskStarted(String executorId, long task) {
        var work = executors.get(executorId);
        if (work != null) {
            work.running.add(task);
        }
    }

    /** The change in the stage's unfinished tasks is -1 for a success, and 1 for a task whose output was lost. */
    synchronized void taskEnded(String executorId, long task, int stage, int unfinishedChange) {
        var work = executors.get(executorId);
        if (work != null) {
            work.end(task, clock.instant());
        }
        unfinishedByStage.computeIfPresent(stage, (id, unfinished) -> unfinished + unfinishedChange);
        if (unfinishedChange > 0) {
            peak = Math.max(peak, needed());
        }
    }

    synchronized boolean isBusy() {
        return !jobs.isIdle(clock.instant());
    }

    synchronized boolean isIdle(String executorId) {
        var work = executors.get(executorId);
        return work != null && work.isIdle(clock.instant());
    }

    /** Returns the number of executors that could run all unfinished tasks at once; at least one while the application is busy. */
    synchronized int needed() {
        long tasks = unfinishedByStage.values().stream()
                .mapToLong(Integer::longValue)
                .sum();
        return (int) Math.max(
                isBusy() ? 1 : 0, Math.min(Integer.MAX_VALUE, (tasks + tasksPerExecutor - 1) / tasksPerExecutor));
    }

    /** Returns the highest need since the application was last idle. Unlike the need itself, it does not drop between stages. */
    synchronized int peak() {
        return isBusy() ? Math.max(1, peak) : 0;
    }

    synchronized void resetPeak() {
        peak = needed();
    }
}
