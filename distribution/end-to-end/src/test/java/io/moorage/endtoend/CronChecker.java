package io.moorage.endtoend;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The check of Jepsen's Chronos test: every slot needs a complete run of its own that starts within its window. Unlike
 * Jepsen, it also rejects runs that are early, repeated or outside the schedule. Times are in milliseconds.
 */
final class CronChecker {
    /** Jepsen's allowance beyond epsilon. */
    static final long TOLERANCE = 5_000;

    private CronChecker() {}

    /** An acknowledged job. */
    record Job(String name, long start, int count, long interval, long epsilon, long duration) {
        LongStream slots() {
            return LongStream.range(0, count).map(index -> start + index * interval);
        }

        /** Returns the slots whose runs must have finished by that time. */
        LongStream targets(long readAt) {
            return slots().filter(slot -> slot + epsilon + TOLERANCE + duration < readAt);
        }
    }

    /** One process, as it recorded itself. */
    record Run(String job, long slot, long start, boolean complete) {}

    /** Returns the violations of one job. */
    static List<String> check(Job job, List<Run> all, long readAt) {
        var runs = all.stream()
                .filter(run -> run.job().equals(job.name()))
                .sorted(Comparator.comparingLong(Run::start))
                .toList();
        var violations = new ArrayList<String>();
        // The windows are equally long, so giving each the earliest unused run is an optimal matching.
        var unused = new ArrayList<>(runs);
        job.targets(readAt)
                .forEach(slot -> unused.stream()
                        .filter(run -> run.complete()
                                && run.start() >= slot
                                && run.start() <= slot + job.epsilon() + TOLERANCE)
                        .findFirst()
                        .ifPresentOrElse(
                                unused::remove, () -> violations.add("missed: slot %d of %s".formatted(slot, job))));
        var seen = new HashSet<Long>();
        for (var run : runs) {
            if (!seen.add(run.slot())) {
                violations.add("repeated: " + run);
            }
            if (run.start() < run.slot() || job.slots().noneMatch(slot -> slot == run.slot())) {
                violations.add("unscheduled: " + run);
            }
        }
        return violations;
    }
}
