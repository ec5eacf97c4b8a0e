package io.moorage.cron.http;

import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.HistoryEntry;
import io.moorage.cron.engine.Instance;
import io.moorage.cron.engine.Job;
import io.moorage.workload.notify.Observation;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out why a job gets nowhere, for notifications. */
record CronStall(CronEngine engine, Job job, Instant now) {
    private static final int FAILED_ATTEMPTS_MIN = 3;

    Optional<Observation> find() {
        return cause().map(cause -> Observation.stalled((cause + " " + runs()).strip(), 0));
    }

    /** Returns what the explanation does not say about a stall, which may be nothing. */
    private Optional<String> cause() {
        var launched = engine.state().instances(job.name());
        var history = engine.state().history(job.name()).entries();
        if (Stream.concat(launched.stream().map(Instance::run), engine.state().runs(job.name()).stream())
                .anyMatch(run -> run.attempt() >= FAILED_ATTEMPTS_MIN)) {
            return Optional.of("A run keeps failing and is being retried. "
                    + ended(history)
                            .findFirst()
                            .map(HistoryEntry.Ended::message)
                            .orElse(""));
        }
        if (launched.stream().anyMatch(run -> blocksSchedule(run, history))) {
            return Optional.of("A run takes longer than any recent success, and later runs are being skipped.");
        }
        boolean noneRuns = launched.stream().allMatch(run -> run.startedAt().isEmpty());
        return launched.stream().anyMatch(run -> run.unreachableSince().isPresent())
                        || (noneRuns && (!launched.isEmpty() || engine.awaitsOffer(job, now)))
                ? Optional.of("")
                : Optional.empty();
    }

    /** Skipped runs alone are normal for a job that is scheduled more often than it can finish. */
    private boolean blocksSchedule(Instance run, List<HistoryEntry> history) {
        var longest = ended(history)
                .filter(past -> past.outcome() == HistoryEntry.Outcome.SUCCEEDED)
                .map(past -> Duration.between(past.startedAt().orElse(past.endedAt()), past.endedAt()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return run.startedAt().filter(at -> at.plus(longest).isBefore(now)).isPresent()
                && history.stream()
                        .anyMatch(entry -> entry instanceof HistoryEntry.Missed missed
                                && missed.reason() == HistoryEntry.Reason.CONCURRENT
                                && missed.last().isAfter(run.stagedAt()));
    }

    private static Stream<HistoryEntry.Ended> ended(List<HistoryEntry> history) {
        return history.stream().filter(HistoryEntry.Ended.class::isInstance).map(HistoryEntry.Ended.class::cast);
    }

    /** The first sentence of the explanation is about the schedule. */
    private String runs() {
        return String.join(" ", engine.explain(job, now).stream().skip(1).toList());
    }
}
