package io.moorage.cli.migration.cutover;

import io.moorage.cli.migration.plan.Interval;
import io.moorage.cli.migration.plan.JobSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules by which a scheduled job changes clusters without repeating or losing a slot. */
final class JobHandover {
    /** The time that is left for disabling a graph's scheduled jobs in one cluster and enabling them in the other. */
    static final Duration MARGIN_MAX = Duration.ofSeconds(10);

    private JobHandover() {}

    /**
     * Returns why the job cannot be disabled now. Chronos drops the queued runs of a disabled job, so no slot may be
     * due or near.
     *
     * @param upcoming the next slots by this cluster's clock
     */
    static Optional<String> tooEarly(JobSpec giver, List<Instant> upcoming, Instant now) {
        var margin = upcoming.size() < 2
                ? MARGIN_MAX
                : Collections.min(List.of(
                        MARGIN_MAX,
                        Duration.between(upcoming.get(0), upcoming.get(1)).dividedBy(3)));
        boolean near = Stream.concat(upcoming.stream(), firstSlot(giver).stream())
                .anyMatch(slot -> slot.isBefore(now.plus(margin)));
        return near ? Optional.of("job '%s' is about to run".formatted(giver.name())) : ranAhead(giver, upcoming);
    }

    /** A scheduler whose clock is ahead has already run a slot that is still upcoming here. */
    static Optional<String> ranAhead(JobSpec giver, List<Instant> upcoming) {
        return upcoming.stream()
                .findFirst()
                .filter(slot -> !slot.isAfter(giver.lastEnd()))
                .map(slot -> "job '%s' has run ahead of this cluster's clock".formatted(giver.name()));
    }

    /**
     * Returns the schedule with which the old cluster resumes: the one with the later start. Chronos at once runs a
     * start that has passed, and Chronos 2 still has timers for the slots before its own start.
     */
    static String scheduleForUndo(JobSpec old, JobSpec here) {
        boolean oldIsAhead = old.remaining()
                .flatMap(there -> here.remaining().filter(ours -> there.first().isAfter(ours.first())))
                .isPresent();
        return oldIsAhead && !here.remaining().orElseThrow().exhausted() ? old.schedule() : here.schedule();
    }

    /** Returns the first slot that passed while the job was disabled in both clusters, if there is one. */
    static Optional<Instant> missed(JobSpec old, JobSpec here, Instant now) {
        return Stream.concat(firstSlot(old).stream(), firstSlot(here).stream())
                .max(Comparator.naturalOrder())
                .filter(now::isAfter);
    }

    private static Optional<Instant> firstSlot(JobSpec job) {
        return job.remaining().filter(rest -> !rest.exhausted()).map(Interval::first);
    }
}
