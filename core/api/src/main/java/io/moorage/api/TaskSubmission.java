package io.moorage.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a scheduler knows of a task before its launch. The master only records it in the task history.
 *
 * @param at when the work was submitted or became due
 * @param constraints the placement constraints, as {@code FIELD:OPERATOR[:VALUE]}
 * @param gang an ID that is equal for the tasks that had to start together
 * @param after the IDs of the workloads that the task waited for
 * @param timeLimit the time from the launch after which the scheduler kills the task
 * @param priority the order of the task's job within its role, highest first
 * @param concurrency how many tasks of that job may run at once, if that is fewer than it has
 */
@Experimental
public record TaskSubmission(
        Optional<Instant> at,
        List<String> constraints,
        Optional<String> gang,
        List<String> after,
        Optional<Duration> timeLimit,
        Optional<Integer> priority,
        Optional<Integer> concurrency) {
    public static final TaskSubmission EMPTY = new TaskSubmission(
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    public TaskSubmission {
        constraints = List.copyOf(constraints);
        after = List.copyOf(after);
    }

    /** Returns the task's submission, or an empty one. */
    public static TaskSubmission of(TaskInfo task) {
        return task.submission().orElse(EMPTY);
    }

    public TaskSubmission withAt(Instant time) {
        return new TaskSubmission(Optional.of(time), constraints, gang, after, timeLimit, priority, concurrency);
    }

    public TaskSubmission withConstraints(List<String> others) {
        return new TaskSubmission(at, others, gang, after, timeLimit, priority, concurrency);
    }

    public TaskSubmission withAfter(List<String> workloads) {
        return new TaskSubmission(at, constraints, gang, workloads, timeLimit, priority, concurrency);
    }

    public TaskSubmission withTimeLimit(Optional<Duration> limit) {
        return new TaskSubmission(at, constraints, gang, after, limit, priority, concurrency);
    }

    public TaskSubmission withGang(Optional<String> id) {
        return new TaskSubmission(at, constraints, id, after, timeLimit, priority, concurrency);
    }

    public TaskSubmission withQueueing(Optional<Integer> order, Optional<Integer> atOnce) {
        return new TaskSubmission(at, constraints, gang, after, timeLimit, order, atOnce);
    }
}
