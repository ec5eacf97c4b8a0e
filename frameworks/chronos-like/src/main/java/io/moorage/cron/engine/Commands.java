package io.moorage.cron.engine;

import io.moorage.api.tenancy.SharedLimit;
import io.moorage.cron.engine.Instance.Stop;
import io.moorage.cron.model.BatchWork;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.RunInput;
import io.moorage.cron.model.Trigger.Dependent;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.RoleUse;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** What users ask for. Each either changes the state, or answers why it does not and changes nothing. */
public final class Commands {
    /** Chronos' list of all jobs is one answer, made in one callback: of these it has some 70 MB. */
    public static final int JOBS_MAX = 100_000;

    private final CronState state;
    private final Runs runs;
    private final Slots slots;
    private final Backfills backfills;

    Commands(CronState state, Runs runs, Slots slots, Backfills backfills) {
        this.state = state;
        this.runs = runs;
        this.slots = slots;
        this.backfills = backfills;
    }

    /** Makes a job or replaces it, counters included. */
    public Optional<String> put(Turn turn, JobDefinition given, Counters counters) {
        slots.decideDue(turn, given.name());
        var before = state.job(given.name());
        var job = JobEdit.apply(turn.now(), before, given, counters);
        var obstacle = obstacle(turn, job, before, Map.of());
        if (obstacle.isPresent()) {
            return obstacle;
        }
        if (!job.disabled()) {
            before.ifPresent(old -> slots.tellDisabled(turn, old));
        }
        state.put(job);
        state.instances(job.name()).forEach(state::touch);
        if (job.disabled() && before.filter(Job::disabled).isEmpty()) {
            backfills.cancel(job);
            state.runs(job.name()).forEach(runs::cancel);
        }
        return Optional.empty();
    }

    /**
     * Returns the job that {@link #put} would store, or its rejection. Changes nothing.
     *
     * @param pending the jobs that would be stored first, each with its parents
     */
    public Result<Job> preview(Turn turn, JobDefinition given, Map<JobName, List<JobName>> pending) {
        var before = state.job(given.name());
        var job = JobEdit.apply(turn.now(), before, given, Counters.NONE);
        return Result.unless(
                obstacle(turn, job, before, pending).map(why -> Refusal.of(Kind.MALFORMED, why)), () -> job);
    }

    /** Returns the digests that a job's runs use, by tag. */
    public static Map<String, String> images(Job job) {
        var byTag = new TreeMap<String, String>();
        var byStep = job.progress().imageDigests();
        tags(job)
                .forEach((step, tag) ->
                        Optional.ofNullable(byStep.get(step)).ifPresent(digest -> byTag.putIfAbsent(tag, digest)));
        return byTag;
    }

    /** Makes the next runs of a job use these digests, for the tags that it has. */
    public void pinImages(Job job, Map<String, String> byTag) {
        var byStep = new HashMap<>(job.progress().imageDigests());
        tags(job)
                .forEach((step, tag) ->
                        Optional.ofNullable(byTag.get(tag)).ifPresent(digest -> byStep.put(step, digest)));
        state.put(job.with(job.progress().imageDigests(byStep)));
    }

    private static Map<String, String> tags(Job job) {
        return job.definition().batchWork().map(BatchWork::tags).orElse(Map.of());
    }

    /** Ends what runs of it; jobs that depend on it alone take its place in time, as in Chronos. */
    public Optional<String> delete(Turn turn, JobName name) {
        var job = state.job(name);
        if (job.isEmpty() && !state.quarantined(name)) {
            return noJob(name);
        }
        job.ifPresent(parent -> state.children(name).forEach(child -> adopt(turn, child, parent)));
        state.runs(name).forEach(state::remove);
        state.instances(name).forEach(instance -> runs.stop(instance, Stop.KILLED));
        BatchRuns.removeFinished(turn, state.history(name));
        state.removeJob(name);
        return Optional.empty();
    }

    public Optional<String> runNow(Turn turn, JobName name, RunInput input) {
        var job = state.job(name);
        return job.isEmpty()
                ? noJob(name)
                : input.problem(job.get().definition())
                        .or(() -> runs.runNow(turn, job.get(), input)
                                .map(reason -> "Cannot run job '%s' now. %s".formatted(name, reason.sentence())));
    }

    /** Runs the job's past slots between two times, both inclusive. */
    public Result<Backfill> backfill(Turn turn, Job job, Instant from, Instant to) {
        return backfills.request(turn, job, from, to);
    }

    /** Cancels the job's backfills. A launched run continues. */
    public void cancelBackfills(Job job) {
        backfills.cancel(job);
        state.runs(job.name()).stream().filter(Run::backfill).forEach(runs::cancel);
    }

    /** Adds to the number of elements that a running task has processed. */
    public Optional<String> reportProgress(Job job, String taskId, long elements) {
        if (!job.policy().dataProcessing()) {
            return Optional.of("Job '%s' does not track progress. Set 'dataProcessingJobType'.".formatted(job.name()));
        }
        return withTask(job.name(), taskId, instance -> state.put(instance.plusElements(elements)));
    }

    /** Kills one task of a job. Its run is not retried. */
    public Optional<String> killTask(JobName name, String taskId) {
        return withTask(name, taskId, instance -> runs.stop(instance, Stop.KILLED));
    }

    private Optional<String> withTask(JobName name, String taskId, Consumer<Instance> action) {
        var task = state.instances(name).stream()
                .filter(instance -> instance.taskId().value().equals(taskId))
                .findFirst();
        task.ifPresent(action);
        return task.isPresent()
                ? Optional.empty()
                : Optional.of("Job '%s' has no active task '%.255s'.".formatted(name, taskId));
    }

    /** Ends what runs of a job and cancels what waits. */
    public Optional<String> kill(Turn turn, JobName name) {
        if (state.job(name).isEmpty()) {
            return noJob(name);
        }
        state.job(name).ifPresent(backfills::cancel);
        state.runs(name).forEach(runs::cancel);
        state.instances(name).forEach(instance -> runs.stop(instance, Stop.KILLED));
        return Optional.empty();
    }

    /** Counts a success, and lets dependent jobs run. */
    public Optional<String> markSucceeded(Turn turn, JobName name) {
        var job = state.job(name);
        job.ifPresent(found -> runs.markSucceeded(turn, found));
        return job.isEmpty() ? noJob(name) : Optional.empty();
    }

    public static Optional<String> noJob(JobName name) {
        return Optional.of("Job '%s' not found.".formatted(name));
    }

    private Optional<String> obstacle(Turn turn, Job job, Optional<Job> before, Map<JobName, List<JobName>> pending) {
        if (state.quarantined(job.name())) {
            return Optional.of(
                    "The stored record of job '%s' cannot be read. Delete the job first.".formatted(job.name()));
        }
        var role = job.definition().role();
        LongSupplier own = () -> state.jobs().stream()
                .map(other -> other.definition().role())
                .filter(SharedLimit.tenant(turn.caller(), role))
                .count();
        if (before.isEmpty() && !new SharedLimit(JOBS_MAX, "jobs").admits(state.jobCount(), 1, own)) {
            return Optional.of(
                    "The limit of %d jobs has been reached. Delete finished jobs first.".formatted(JOBS_MAX));
        }
        if (!RoleUse.admits(state.roles().roles(), turn.caller(), role)) {
            return Optional.of(RoleUse.noRoom(role));
        }
        return JobGraph.problem(state, job.name(), job.parents(), pending);
    }

    private void adopt(Turn turn, Job child, Job parent) {
        var rest = new TreeSet<>(child.parents());
        rest.remove(parent.name());
        var trigger = rest.isEmpty() ? parent.definition().trigger() : new Dependent(rest);
        state.put(new Job(
                child.definition().with(trigger),
                child.progress().decidedUntil(turn.now()).retainParents(rest)));
    }
}
