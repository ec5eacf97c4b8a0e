package io.moorage.batch.http;

import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.batch.engine.Outcome;
import io.moorage.batch.model.Step;
import io.moorage.framework.model.ImageTag;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.ListEntry.Status;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Builds the list row of one job, or of the jobs of a workflow. */
record BatchListEntry(BatchEngine engine, List<Job> jobs, Instant now) {
    ListEntry build(String id) {
        var first = jobs.getFirst();
        long running = sum(job -> job.live().size());
        var entry = new ListEntry(
                        id,
                        first.definition().role(),
                        sum(job -> job.count(Outcome.Kind.SUCCEEDED)),
                        sum(job -> job.tasks() - job.skipped()))
                .column("running", running)
                .column("failed", sum(Job::failed))
                .column("submittedAt", first.createdAt().toString())
                .event(first.createdAt(), false, "was submitted");
        if (first.definition().step().isPresent()) {
            entry.column("type", "workflow").column("steps", jobs.size());
        } else {
            entry.task(first.definition().spec()).column("type", "job");
            if (first.definition().spec().command().shell()) {
                entry.column("command", first.definition().work().command(0));
            }
        }
        if (jobs.stream().anyMatch(job -> job.definition().claim().revocable())) {
            entry.revocable(sum(Job::evictions));
        }
        if (first.definition().scheduled()) {
            addScheduleColumns(entry);
        }
        if (first.removing()) {
            return entry.status(Status.STOPPING, "");
        }
        if (jobs.stream().allMatch(Job::over)) {
            return ended(entry);
        }
        addObstacles(entry);
        return running > 0 ? entry.status(Status.RUNNING, failures()) : idle(entry);
    }

    /** The cron framework reports a run's state and result as its own job's. */
    private void addScheduleColumns(ListEntry entry) {
        entry.column("trigger", "schedule");
        jobs.forEach(job -> entry.column(
                ImageTag.COLUMN + job.definition().step().map(Step::name).orElse(ImageTag.NO_STEP),
                job.imageDigest().orElse("")));
        if (sum(Job::tasks) == 1) {
            addOnlyTask(entry, jobs.getFirst());
        }
        latestFailure()
                .ifPresent(
                        failure -> entry.column("failedTask", failure.taskId().value()));
        new BatchStall(engine, jobs)
                .find()
                .filter(stall -> stall.outage().orElseThrow().progress() == 0)
                .ifPresent(stall -> entry.column("stall", stall.message()));
    }

    private static void addOnlyTask(ListEntry entry, Job job) {
        entry.column("attempts", job.tries(0));
        job.lastTaskId(0).ifPresent(task -> entry.column("taskId", task.value()));
        job.lastAgentId(0)
                .ifPresent(agent -> entry.column("agentId", agent.value()).column("host", job.lastHost()));
        var outcome = job.outcome(0);
        switch (outcome.kind()) {
            case SUCCEEDED, EXITED -> {
                // Without a code, the run shows its message, which names the missing output.
                if (!outcome.equals(Outcome.OUTPUTS_UNSAVED)) {
                    entry.column("code", outcome.detail());
                }
            }
            case SIGNALLED -> entry.column("signal", outcome.detail());
            case OUT_OF_MEMORY -> entry.column("outOfMemory", "true");
            case TIMED_OUT, UNKNOWN -> entry.column("outcome", JobJson.name(outcome.kind()));
            case NONE, KILLED, NOT_STARTED -> {}
        }
    }

    private Optional<Job.Failure> latestFailure() {
        return jobs.stream().flatMap(job -> job.failures().stream()).max(Comparator.comparing(Job.Failure::at));
    }

    /** Reports the facts with which the master finds a blocking quota or agent. */
    private void addObstacles(ListEntry entry) {
        jobs.stream().flatMap(engine::outOfReach).forEach(task -> entry.unreachable(task.agentId(), false));
        jobs.stream()
                .filter(job -> job.freeSlots() > 0
                        && job.pause().isEmpty()
                        && !job.brokenGang()
                        && engine.state().awaited(job).isEmpty())
                .map(engine::waitingWork)
                .filter(work -> work.waiting() > 0)
                .findFirst()
                .ifPresent(work -> entry.waiting(work, false));
    }

    private ListEntry ended(ListEntry entry) {
        var status = sum(Job::failed) == 0 ? Status.SUCCEEDED : Status.FAILED;
        jobs.stream()
                .flatMap(job -> job.endedAt().stream())
                .max(Comparator.naturalOrder())
                .ifPresent(at ->
                        entry.column("endedAt", at.toString()).event(at, status == Status.FAILED, status.label()));
        return jobs.getFirst().stopped() && status == Status.FAILED
                ? entry.column("phase", "stopped").status(status, JobJson.stopped(jobs.getFirst()))
                : entry.status(status, failures());
    }

    private ListEntry idle(ListEntry entry) {
        for (var job : jobs) {
            var awaited = engine.state().awaited(job);
            if (!awaited.isEmpty()) {
                return entry.status(
                        Status.WAITING, "Waiting for '%s' to succeed.".formatted(String.join("', '", awaited)));
            }
            if (job.pause().isPresent()) {
                return entry.status(Status.WAITING, "Launches are delayed after recent launch failures.");
            }
            var work = engine.waitingWork(job);
            if (work.waiting() > 0
                    && work.ledger()
                            .map(ledger -> ListEntry.overdue(ledger, now))
                            .orElse(ListEntry.overdue(job.createdAt(), now))) {
                return entry.unschedulable(work);
            }
        }
        return entry.status(sum(Job::waiting) < sum(Job::tasks) ? Status.RUNNING : Status.WAITING, failures());
    }

    private String failures() {
        long failed = sum(Job::failed);
        if (failed == 0) {
            return "";
        }
        var cause = jobs.stream()
                .filter(job -> job.failed() > 0)
                .max(Comparator.comparing(job ->
                        job.failures().stream().findFirst().map(Job.Failure::at).orElse(Instant.MIN)))
                .map(BatchListEntry::failure)
                .orElseThrow();
        return sum(Job::tasks) == 1 ? cause : "%d of %d failed. %s".formatted(failed, sum(Job::tasks), cause);
    }

    /** After a failover, only the stored outcomes are known. */
    private static String failure(Job job) {
        var sentence = job.failures().stream()
                .findFirst()
                .map(Job.Failure::sentence)
                .orElseGet(() -> IntStream.range(0, job.tasks())
                        .filter(ordinal -> job.kind(ordinal).failed())
                        .mapToObj(ordinal -> "Task %d %s."
                                .formatted(
                                        job.definition().work().range().index(ordinal),
                                        job.outcome(ordinal).sentence()))
                        .findFirst()
                        .orElseThrow());
        return job.definition()
                        .step()
                        .map(step -> "Step %s: ".formatted(step.name()))
                        .orElse("")
                + sentence;
    }

    private long sum(ToLongFunction<Job> count) {
        return jobs.stream().mapToLong(count).sum();
    }
}
