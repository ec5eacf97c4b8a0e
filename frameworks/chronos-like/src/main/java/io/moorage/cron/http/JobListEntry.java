package io.moorage.cron.http;

import io.moorage.cron.engine.BatchRuns;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.HistoryEntry;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.Trigger;
import io.moorage.framework.model.Timestamps;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.ListEntry.Status;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;

/** Builds the list row of a job. */
record JobListEntry(CronEngine engine, Job job, Instant now) {
    ListEntry build() {
        int running = engine.state().instances(job.name()).size();
        int queued = engine.state().runs(job.name()).size();
        var spec = job.definition().spec();
        var entry = new ListEntry(job.name().value(), spec.claim().role(), running, (long) running + queued)
                .task(spec)
                .column("running", running)
                .column(
                        "schedule",
                        job.definition().trigger() instanceof Trigger.Scheduled scheduled ? scheduled.text() : "")
                .column("parents", job.parents().stream().map(JobName::value).collect(Collectors.joining(", ")))
                .column("nextRunAt", job.nextSlot().map(Timestamps::print).orElse(""));
        if (spec.claim().revocable()) {
            entry.revocable(engine.state().evictions(job.name()));
        }
        var counters = job.progress().counters();
        var lastRun = failed() ? counters.lastError() : counters.lastSuccess();
        lastRun.ifPresent(at -> entry.column("lastRunAt", Timestamps.print(at))
                .column("lastResult", failed() ? "failed" : "succeeded"));
        counters.lastError().ifPresent(at -> entry.event(at, true, "failed"));
        SkippedRuns.find(job, engine.state().history(job.name()), now)
                .ifPresent(missed -> entry.column("skippedAt", Timestamps.print(missed.last()))
                        .column("skipped", missed.reason().sentence()));
        job.policy().webhook().ifPresent(any -> entry.notifies(engine.state().webhookError(job.name())));
        engine.state().instances(job.name()).stream()
                .filter(run -> run.unreachableSince().isPresent())
                .forEach(run -> entry.unreachable(run.agentId(), false));
        if (engine.awaitsOffer(job, now)) {
            entry.waiting(engine.waitingWork(job, now), false);
        }
        var reports = engine.batchReports(job);
        if (running > 0 && reports.size() == running && reports.stream().allMatch(BatchRuns.Report::unschedulable)) {
            return entry.status(Status.UNSCHEDULABLE, reports.getFirst().message());
        }
        if (running > 0) {
            return entry.status(Status.RUNNING, "");
        }
        return queued > 0 ? queued(entry) : idle(entry);
    }

    private ListEntry queued(ListEntry entry) {
        return engine.state().runs(job.name()).stream().allMatch(run -> ListEntry.overdue(run.notBefore(), now))
                ? entry.unschedulable(engine.waitingWork(job, now))
                : entry.status(Status.WAITING, "A run is waiting for its launch or retry.");
    }

    private ListEntry idle(ListEntry entry) {
        if (job.suspended()) {
            return entry.status(Status.SUSPENDED, "The job is suspended.");
        }
        if (failed()) {
            return entry.status(
                    Status.FAILED,
                    "The last run failed"
                            + lastMessage().map(text -> ": " + text).orElse("."));
        }
        if (!job.finished()
                && job.definition().trigger() instanceof Trigger.Scheduled
                && job.nextSlot().isEmpty()) {
            return entry.status(Status.SUSPENDED, "The schedule has no time in the future.");
        }
        return job.finished()
                ? entry.status(Status.SUCCEEDED, "The schedule has ended.")
                : entry.status(Status.SCHEDULED, "");
    }

    private boolean failed() {
        return SummaryJson.status(job).equals("failure");
    }

    private Optional<String> lastMessage() {
        return engine.state().history(job.name()).entries().stream()
                .filter(HistoryEntry.Ended.class::isInstance)
                .map(entry -> ((HistoryEntry.Ended) entry).message())
                .findFirst()
                .filter(text -> !text.isBlank());
    }
}
