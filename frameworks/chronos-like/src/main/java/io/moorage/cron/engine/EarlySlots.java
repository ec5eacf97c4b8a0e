package io.moorage.cron.engine;

import io.moorage.cron.engine.HistoryEntry.Ended;
import io.moorage.cron.engine.HistoryEntry.Missed;
import io.moorage.workload.clock.ClockCorrection;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Handles the slots that were decided while the clock was ahead, after the clock has been set back. */
public final class EarlySlots {
    private EarlySlots() {}

    static boolean ahead(Job job, Instant now) {
        return job.progress().decidedUntil().isAfter(now.plus(ClockCorrection.TOLERANCE));
    }

    /** Resumes the schedule at the present, if the history shows which later slots have run. */
    static void resume(CronState state, Job job, Instant now) {
        var history = state.history(job.name());
        if (!ahead(job, now) || !reachesBack(history, now)) {
            return;
        }
        var ran = Stream.concat(
                history.entries().stream().filter(Ended.class::isInstance).map(entry -> ((Ended) entry).due()),
                state.active(job.name()).stream().map(Run::due));
        var resumed = job.with(job.progress().rewound(now, ran.toList()));
        // The schedule ended only because the clock was ahead.
        boolean endedEarly = job.finished()
                && history.entries().stream()
                        .anyMatch(entry -> entry instanceof Missed missed
                                && missed.reason() != HistoryEntry.Reason.DISABLED
                                && missed.last().isAfter(now));
        state.put(endedEarly ? resumed.with(job.definition().asEnabled()) : resumed);
    }

    private static boolean reachesBack(History history, Instant now) {
        return history.oldest() <= 1
                || history.entries().stream().anyMatch(entry -> switch (entry) {
                    case Ended ended ->
                        !ended.endedAt().isAfter(now) && !ended.due().isAfter(now);
                    case Missed missed -> !missed.first().isAfter(now);
                });
    }

    /** Explains how a clock that was set back affects the job, if it does. */
    public static Optional<String> warning(Job job, Instant now) {
        if (job.nextSlot().isEmpty()) {
            return Optional.empty();
        }
        if (ahead(job, now)) {
            return Optional.of(
                    "The clock was set back. The job waits until %s, because its history is too short to show which runs up to then have already happened. Submit the job again to resume it now."
                            .formatted(job.progress().decidedUntil()));
        }
        var early = job.progress().ranEarly();
        return early.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Runs that happened while the clock was ahead will not be repeated: %d, from %s to %s. If the schedule's start dates from that time, submit the schedule again."
                                .formatted(early.size(), early.getFirst(), early.getLast()));
    }
}
