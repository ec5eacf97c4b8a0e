package io.moorage.cron.engine;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.moorage.api.TaskId;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.RunInput;
import io.moorage.framework.state.Always;
import io.moorage.workload.Turn;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One decided run of a job that waits for its launch. It is recorded before anything is launched for it, and gives way to the record
 * of the {@link Instance} in the turn that launches it: where there is a run, no task of this attempt ever was.
 *
 * @param due the slot, or when its parents or a user wanted it
 * @param slot whether it came of a slot: as long as it or its instance is recorded, that says that the slot is decided
 * @param mark tells runs apart that share job and time
 * @param attempt 0 for the first
 * @param notBefore when it may be launched
 * @param evictions how often the run's revocable tasks were evicted, over all attempts
 */
public record Run(
        JobName job,
        Instant due,
        boolean slot,
        String mark,
        @Always int attempt,
        @JsonUnwrapped RunInput input,
        @JsonUnwrapped Origin origin,
        Instant notBefore,
        int evictions) {
    /** Those that waited longest first, and those of one {@link Waves.Wave} together. */
    static final Comparator<Run> ORDER = (a, b) -> {
        // Written out, because a chain of comparators is not inlined and a burst compares each run dozens of times.
        int order = a.notBefore.compareTo(b.notBefore);
        order = order != 0 ? order : a.due.compareTo(b.due);
        order = order != 0 ? order : a.mark.compareTo(b.mark);
        return order != 0 ? order : a.job.compareTo(b.job);
    };

    /** The order of one job's runs if they must not overlap. */
    static final Comparator<Run> RETRIES_FIRST =
            Comparator.comparing(Run::first).thenComparing(ORDER);

    private static final Pattern TASK_ID = Pattern.compile(
            "ct\\.(?<due>\\d{1,18})\\.(?<attempt>\\d{1,9})\\.(?<job>.{1," + JobName.LENGTH_MAX + "})\\.(?<mark>\\w+)");

    /** The first attempt for a slot. */
    static Run ofSlot(JobName job, Instant due, String mark, Instant now) {
        return new Run(job, due, true, mark, 0, RunInput.NONE, Origin.NONE, now, 0);
    }

    /** Returns the first attempt of a manual, dependent or backfill run. */
    static Run unscheduled(Turn turn, JobName job, Instant due, RunInput input, Origin origin) {
        return new Run(job, due, false, turn.entropy().hex(), 0, input, origin, turn.now(), 0);
    }

    /** Returns whether the run belongs to a backfill of its job or of an ancestor. */
    public boolean backfill() {
        return origin.backfill().isPresent();
    }

    String id() {
        return job.value() + "@" + due.toEpochMilli() + "-" + mark;
    }

    /** Chronos' four parts, without the colons and slashes that paths of sandboxes cannot have. */
    TaskId taskId() {
        return new TaskId("ct." + due.toEpochMilli() + "." + attempt + "." + job.inTaskId() + "." + mark);
    }

    /** The run of a slot, as far as the id of its task tells. */
    static Optional<Run> named(String taskId) {
        var parts = TASK_ID.matcher(taskId);
        return parts.matches()
                ? Optional.of(new Run(
                        JobName.fromTaskId(parts.group("job")),
                        Instant.ofEpochMilli(Long.parseLong(parts.group("due"))),
                        true,
                        parts.group("mark"),
                        Integer.parseInt(parts.group("attempt")),
                        RunInput.NONE,
                        Origin.NONE,
                        Instant.EPOCH,
                        0))
                : Optional.empty();
    }

    /** The same attempt under a task id of its own. */
    Run anew(String otherMark) {
        return new Run(job, due, slot, otherMark, attempt, input, origin, notBefore, evictions);
    }

    /** Returns whether no task of this run has been launched before. */
    boolean first() {
        return attempt == 0 && evictions == 0;
    }

    /** Returns the same attempt after an eviction, under a new task ID. It keeps its place in line unless a wait for regular resources begins. */
    Run evicted(String otherMark, boolean counted, Optional<Instant> regularWait) {
        int count = evictions + (counted ? 1 : 0);
        return new Run(job, due, slot, otherMark, attempt, input, origin, regularWait.orElse(notBefore), count);
    }

    /** The same attempt at another time. */
    Run at(Instant earliest) {
        return new Run(job, due, slot, mark, attempt, input, origin, earliest, evictions);
    }

    /** Returns the run for a further batch job, after its earlier ones have used this many attempts. */
    Run continued(int used, String otherMark, Instant at) {
        return new Run(job, due, slot, otherMark, used, input, origin, at, evictions);
    }

    Run again(Instant at) {
        return new Run(job, due, slot, mark, attempt + 1, input, origin, at, evictions);
    }
}
