package io.moorage.cron.engine;

import io.moorage.cron.engine.Instance.Stop;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.Trigger;
import io.moorage.cron.model.Trigger.Dependent;
import io.moorage.cron.model.Trigger.Scheduled;
import io.moorage.cron.result.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.RoleUse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** What users ask for. Each either changes the state, or answers why it does not and changes nothing. */
public final class Commands {
    /** Chronos' list of all jobs is one answer, made in one callback: of these it has some 70 MB. */
    public static final int JOBS_MAX = 100_000;

    public static final int ARGUMENTS_LENGTH_MAX = 8 * 1024;

    private final CronState state;
    private final Runs runs;
    private final Slots slots;
    private final Steering steering;

    Commands(CronState state, Runs runs, Slots slots, Steering steering) {
        this.state = state;
        this.runs = runs;
        this.slots = slots;
        this.steering = steering;
    }

    /** Makes a job or replaces it, counters included. */
    public Optional<String> put(Turn turn, JobDefinition given, Counters counters) {
        var before = state.job(given.name());
        var job = updated(turn, before, given, counters);
        var obstacle = obstacle(job, before, Map.of());
        if (obstacle.isPresent()) {
            return obstacle;
        }
        if (!job.disabled()) {
            before.ifPresent(old -> slots.tellDisabled(turn, old));
        }
        state.put(job);
        state.instances(job.name()).forEach(state::touch);
        if (job.disabled()) {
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
        var job = updated(turn, before, given, Counters.NONE);
        return obstacle(job, before, pending)
                .<Result<Job>>map(Result.Refused::new)
                .orElseGet(() -> new Result.Ok<>(job));
    }

    private static Job updated(Turn turn, Optional<Job> before, JobDefinition given, Counters counters) {
        var definition = before.map(job -> keepSchedule(turn, job, given)).orElse(given);
        return new Job(definition, progress(turn, before, definition, counters));
    }

    /** Ends what runs of it; jobs that depend on it alone take its place in time, as in Chronos. */
    public Optional<String> delete(Turn turn, JobName name) {
        var job = state.job(name);
        if (job.isEmpty() && !state.quarantined(name)) {
            return noJob(name);
        }
        job.ifPresent(parent -> state.children(name).forEach(child -> adopt(turn, child, parent)));
        state.runs(name).forEach(state::remove);
        state.instances(name).forEach(instance -> steering.stop(turn, instance, Stop.KILLED));
        state.removeJob(name);
        return Optional.empty();
    }

    public Optional<String> runNow(Turn turn, JobName name, String arguments) {
        var job = state.job(name);
        if (arguments.length() > ARGUMENTS_LENGTH_MAX || arguments.indexOf('\0') >= 0) {
            return Optional.of(
                    "The arguments must have at most %d characters and no NUL.".formatted(ARGUMENTS_LENGTH_MAX));
        }
        return job.isEmpty()
                ? noJob(name)
                : runs.runNow(turn, job.get(), arguments)
                        .map(reason -> "Cannot run job '%s' now. %s".formatted(name, reason.sentence()));
    }

    /** Ends what runs of a job and cancels what waits. */
    public Optional<String> kill(Turn turn, JobName name) {
        if (state.job(name).isEmpty()) {
            return noJob(name);
        }
        state.runs(name).forEach(runs::cancel);
        state.instances(name).forEach(instance -> steering.stop(turn, instance, Stop.KILLED));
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

    /**
     * A client that writes back what it read has not changed the schedule: its first slot and its count are the old ones. One that
     * begins now ({@code R1//P1D}) begins anew once it was over.
     */
    private static JobDefinition keepSchedule(Turn turn, Job before, JobDefinition given) {
        if (before.definition().trigger() instanceof Scheduled old && given.trigger() instanceof Scheduled now) {
            boolean same = old.zone().equals(now.zone())
                    && (now.text().equals(old.text())
                            || now.text()
                                    .equals(old.schedule()
                                            .text(before.progress().decidedUntil())));
            boolean anew =
                    before.finished() && now.schedule().next(before(turn)).isPresent();
            return same && !anew
                    ? given.with(new Scheduled(old.text(), old.zone(), old.schedule(), now.epsilon()))
                    : given;
        }
        return given;
    }

    /**
     * No slot is decided again, and none that epsilon does not forgive is looked back at. Of a job that was disabled only those from
     * now on count.
     */
    private static Progress progress(Turn turn, Optional<Job> before, JobDefinition definition, Counters counters) {
        var epsilon = definition.trigger() instanceof Scheduled scheduled ? scheduled.epsilon() : Duration.ZERO;
        var from = turn.now().minus(epsilon).minusMillis(1);
        if (before.isEmpty()) {
            return Progress.from(from, counters);
        }
        var old = before.get();
        boolean enabled = old.disabled() && !definition.policy().disabled();
        boolean sameSchedule = old.definition().trigger() instanceof Scheduled was
                && definition.trigger() instanceof Scheduled is
                && was.schedule().equals(is.schedule());
        var decided = old.progress().decidedUntil();
        var until = enabled ? latest(decided, before(turn)) : sameSchedule ? decided : latest(decided, from);
        var succeeded = new TreeSet<>(old.progress().succeeded());
        succeeded.retainAll(parents(definition.trigger()));
        return new Progress(counters, until, succeeded);
    }

    /** The last moment that has passed: a schedule may begin now. */
    static Instant before(Turn turn) {
        return turn.now().minusMillis(1);
    }

    private static Instant latest(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }

    private Optional<String> obstacle(Job job, Optional<Job> before, Map<JobName, List<JobName>> pending) {
        if (state.quarantined(job.name())) {
            return Optional.of(
                    "The stored record of job '%s' cannot be read. Delete the job first.".formatted(job.name()));
        }
        if (before.isEmpty() && state.jobCount() >= JOBS_MAX) {
            return Optional.of(
                    "The limit of %d jobs has been reached. Delete finished jobs first.".formatted(JOBS_MAX));
        }
        if (!state.roles().hasRoom(job.definition().role())) {
            return Optional.of(RoleUse.noRoom(job.definition().role()));
        }
        return obstacle(job.name(), job.parents(), pending);
    }

    private Optional<String> obstacle(JobName name, SortedSet<JobName> parents, Map<JobName, List<JobName>> pending) {
        var missing = parents.stream()
                .filter(parent -> !parent.equals(name)
                        && !pending.containsKey(parent)
                        && state.job(parent).isEmpty())
                .findFirst();
        if (missing.isPresent()) {
            return Optional.of(
                    "Parent '%s' of job '%s' does not exist. Create it first.".formatted(missing.get(), name));
        }
        return ancestors(parents, pending).contains(name)
                ? Optional.of("Job '%s' would create a dependency cycle: its parents %s depend on '%s'."
                        .formatted(name, parents, name))
                : Optional.empty();
    }

    private SortedSet<JobName> ancestors(SortedSet<JobName> parents, Map<JobName, List<JobName>> pending) {
        var seen = new TreeSet<JobName>();
        var open = new ArrayDeque<>(parents);
        while (!open.isEmpty()) {
            var next = open.pop();
            if (seen.add(next)) {
                var stored = state.job(next).map(job -> List.copyOf(job.parents()));
                open.addAll(pending.getOrDefault(next, stored.orElse(List.of())));
            }
        }
        return seen;
    }

    private void adopt(Turn turn, Job child, Job parent) {
        var rest = new TreeSet<>(child.parents());
        rest.remove(parent.name());
        var succeeded = new TreeSet<>(child.progress().succeeded());
        succeeded.retainAll(rest);
        var trigger = rest.isEmpty() ? parent.definition().trigger() : new Dependent(rest);
        state.put(new Job(
                child.definition().with(trigger), new Progress(child.progress().counters(), turn.now(), succeeded)));
    }

    private static SortedSet<JobName> parents(Trigger trigger) {
        return trigger instanceof Dependent dependent ? dependent.parents() : new TreeSet<>();
    }
}
