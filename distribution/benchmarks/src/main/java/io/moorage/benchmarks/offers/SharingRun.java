package io.moorage.benchmarks.offers;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The tasks of one run of {@code moor bench sharing}. Each uses one CPU second. Times are seconds since the first job.
 *
 * @param gap the time between two submissions
 */
record SharingRun(String title, int slots, int gap, List<Task> tasks) {

    /** A finished task. Even jobs run on the engine, and odd ones are batch jobs. */
    record Task(int job, double start, double end) {
        boolean onEngine() {
            return job % 2 == 0;
        }
    }

    double makespan() {
        return tasks.stream().mapToDouble(Task::end).max().orElseThrow();
    }

    /** Returns the share of the slots' CPU time that tasks used. */
    double utilization() {
        return tasks.size() / (slots * makespan());
    }

    /** Returns the mean time from submission to completion of the jobs that have matching tasks. */
    double meanJobSeconds(Predicate<Task> filter) {
        return tasks.stream()
                .filter(filter)
                .collect(Collectors.toMap(Task::job, task -> task.end() - task.job() * (double) gap, Math::max))
                .values()
                .stream()
                .mapToDouble(Double::doubleValue)
                .average()
                .orElseThrow();
    }
}
