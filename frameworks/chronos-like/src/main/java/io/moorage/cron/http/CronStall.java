package io.moorage.cron.http;

import io.moorage.cron.engine.BatchRuns;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.HistoryEntry;
import io.moorage.cron.engine.Instance;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.Overlap;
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
    private static final int REPLACED_RUNS_MIN = 2;
    private static final int SLOW_RUNS_MIN = 2;

    Optional<Observation> find() {
        return engine.batchReports(job).stream()
                .map(BatchRuns.Report::stall)
                .filter(cause -> !cause.isEmpty())
                .findFirst()
                .or(this::cause)
                .map(cause -> Observation.stalled((cause + " " + runs()).strip(), 0));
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
        if (launched.stream().anyMatch(run -> isSlow(run, history) && skipsOthers(run, history))) {
            return Optional.of("A run takes longer than any recent success, and later runs are being skipped.");
        }
        if (launched.stream().anyMatch(run -> isSlow(run, history) && delaysOthers(run))) {
            return Optional.of("A run takes longer than any recent success, and later runs are waiting for it.");
        }
        if (pileUp(launched, history)) {
            return Optional.of("Its runs take longer than any recent success, and are piling up.");
        }
        if (keepsBeingReplaced(history)) {
            return Optional.of("Its runs do not finish before the next one replaces them.");
        }
        boolean noneRuns = launched.stream().allMatch(run -> run.startedAt().isEmpty());
        return launched.stream().anyMatch(run -> run.unreachableSince().isPresent())
                        || (noneRuns && (!launched.isEmpty() || engine.awaitsOffer(job, now)))
                ? Optional.of("")
                : Optional.empty();
    }

    /** Skipped or queued runs alone are normal for a job that is scheduled more often than it can finish. */
    private boolean isSlow(Instance run, List<HistoryEntry> history) {
        var longest = ended(history)
                .filter(past -> past.outcome() == HistoryEntry.Outcome.SUCCEEDED)
                .map(past -> Duration.between(past.startedAt().orElse(past.endedAt()), past.endedAt()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return run.startedAt().filter(at -> at.plus(longest).isBefore(now)).isPresent();
    }

    private static boolean skipsOthers(Instance run, List<HistoryEntry> history) {
        return history.stream()
                .anyMatch(entry -> entry instanceof HistoryEntry.Missed missed
                        && (missed.reason() == HistoryEntry.Reason.CONCURRENT
                                || missed.reason() == HistoryEntry.Reason.TOO_MANY)
                        && missed.last().isAfter(run.stagedAt()));
    }

    private boolean delaysOthers(Instance run) {
        return job.policy().overlap() == Overlap.QUEUE
                && engine.state().runs(job.name()).stream()
                        .anyMatch(later -> later.due().isAfter(run.stagedAt()));
    }

    /** With {@code overlap: allow}, a hung run holds up no other, so the job works as long as later runs succeed. */
    private boolean pileUp(List<Instance> launched, List<HistoryEntry> history) {
        var succeeded = ended(history)
                .filter(past -> past.outcome() == HistoryEntry.Outcome.SUCCEEDED)
                .map(HistoryEntry.Ended::due)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        return launched.stream()
                        .filter(run -> !run.run().backfill() && run.run().due().isAfter(succeeded))
                        .filter(run -> isSlow(run, history))
                        .count()
                >= SLOW_RUNS_MIN;
    }

    /** A replaced run has no result, so nothing else reports it. */
    private boolean keepsBeingReplaced(List<HistoryEntry> history) {
        return job.policy().overlap() == Overlap.REPLACE
                && !(engine.state().instances(job.name()).isEmpty()
                        && engine.state().runs(job.name()).isEmpty())
                && ended(history).takeWhile(HistoryEntry.Ended::replaced).count() >= REPLACED_RUNS_MIN;
    }

    private static Stream<HistoryEntry.Ended> ended(List<HistoryEntry> history) {
        return history.stream().filter(HistoryEntry.Ended.class::isInstance).map(HistoryEntry.Ended.class::cast);
    }

    /** The first sentence of the explanation is about the schedule. */
    private String runs() {
        return String.join(" ", engine.explain(job, now).stream().skip(1).toList());
    }
}
