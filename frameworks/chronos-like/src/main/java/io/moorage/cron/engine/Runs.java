package io.moorage.cron.engine;

import io.moorage.cron.engine.HistoryEntry.Missed;
import io.moorage.cron.engine.HistoryEntry.Reason;
import io.moorage.cron.engine.Instance.Stop;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.Overlap;
import io.moorage.cron.model.RunInput;
import io.moorage.workload.Turn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts, cancels and finishes runs, and applies the overlap policy. */
final class Runs {
    /** Of one job, waiting and launched ones together. */
    static final int OF_JOB_MAX = 100;
    /** Of all jobs, those that wait. */
    static final int WAITING_MAX = 100_000;

    private static final int CANCELLED_PER_TURN_MAX = 200;

    private final CronState state;
    private final Notifications notifications;
    private final List<Instance> unsentKills = new ArrayList<>();

    Runs(CronState state) {
        this.state = state;
        notifications = new Notifications(state);
    }

    /**
     * Somebody wants a run now, of a disabled job, too: being disabled keeps a job from running by itself. If a try that failed waits
     * for its next one, that is it.
     */
    Optional<Reason> runNow(Turn turn, Job job, RunInput input) {
        var retry = input.equals(RunInput.NONE) && !job.definition().policy().concurrent()
                ? state.runs(job.name()).stream()
                        .filter(run -> run.notBefore().isAfter(turn.now()))
                        .findFirst()
                : Optional.<Run>empty();
        if (retry.isPresent()) {
            state.remove(retry.get());
            state.put(retry.get().at(turn.now()));
            return Optional.empty();
        }
        var origin = latestOrigin(job);
        var obstacle = admit(job);
        if (obstacle.isEmpty()) {
            state.put(Run.unscheduled(turn, job.name(), turn.now(), input, origin));
        }
        return obstacle;
    }

    /** Makes room for a new run, or returns why it must be skipped. Backfill runs only make it wait. */
    Optional<Reason> admit(Job job) {
        if (job.policy().overlap() == Overlap.REPLACE) {
            state.runs(job.name()).stream().filter(run -> !run.backfill()).forEach(this::cancel);
            state.instances(job.name()).stream()
                    .filter(instance -> !instance.run().backfill())
                    .forEach(instance -> stop(instance, Stop.REPLACED));
        }
        var active = state.active(job.name());
        if (job.policy().overlap() == Overlap.FORBID && !active.stream().allMatch(Run::backfill)) {
            return Optional.of(Reason.CONCURRENT);
        }
        return active.size() >= OF_JOB_MAX || state.runCount() >= WAITING_MAX
                ? Optional.of(Reason.TOO_MANY)
                : Optional.empty();
    }

    /** Records skipped runs, and reports those that no user caused. */
    void skip(Turn turn, JobName name, Missed missed) {
        state.tell(name, missed);
        if (missed.reason() != Reason.DISABLED) {
            notifications.late(turn, name, missed.first(), missed.reason().sentence());
        }
    }

    void stop(Instance instance, Stop why) {
        state.put(instance.stopping(why));
        if (instance.batchJob().isEmpty()) {
            unsentKills.add(instance);
        }
    }

    /** Returns the instances that were stopped since the last call. */
    List<Instance> takeKills() {
        var taken = List.copyOf(unsentKills);
        unsentKills.clear();
        return taken;
    }

    void cancel(Run run) {
        state.cancel(run);
        state.tell(run.job(), new Missed(run.due(), run.due(), 1, Reason.CANCELLED));
    }

    /** Cancels some of the pending runs that came from a backup. */
    void cancelOutdated() {
        for (int count = 0;
                count < CANCELLED_PER_TURN_MAX && !state.outdatedRuns().isEmpty();
                count++) {
            var run = state.outdatedRuns().remove();
            if (state.runs(run.job()).contains(run)) {
                state.cancel(run);
                state.tell(run.job(), new Missed(run.due(), run.due(), 1, Reason.RESTORED));
            }
        }
    }

    /** Counts a run that has no attempt left, and passes its result to the dependent jobs. */
    void finish(Turn turn, Job job, Origin origin, boolean success) {
        var counters = job.progress().counters();
        state.put(job.with(job.progress()
                .with(success ? counters.succeeded(turn.now()) : counters.failed(turn.now()))
                .lastOrigin(job.parents().isEmpty() ? Origin.NONE : origin.withoutBackfill())));
        var children = state.children(job.name());
        var passed = children.size() > 1
                ? origin.plusForks(Map.of(
                        job.name(),
                        turn.now().toEpochMilli() + "-" + turn.entropy().hex()))
                : origin;
        for (var child : children) {
            var join = new Join(state, child);
            var joined = join.add(job.name(), passed, success || job.policy().softError());
            state.update(child.name(), progress -> progress.succeeded(join.waiting()));
            joined.ifPresent(childOrigin -> startDependent(turn, child, childOrigin));
        }
    }

    private void startDependent(Turn turn, Job job, Origin origin) {
        var run = Run.unscheduled(turn, job.name(), turn.now(), RunInput.NONE, origin);
        var obstacle =
                job.disabled() ? Optional.of(Reason.DISABLED) : run.backfill() ? Optional.<Reason>empty() : admit(job);
        obstacle.ifPresentOrElse(
                reason -> skip(turn, job.name(), new Missed(turn.now(), turn.now(), 1, reason)), () -> state.put(run));
    }

    /** Counts the job's latest run as a success. */
    void markSucceeded(Turn turn, Job job) {
        finish(turn, job, latestOrigin(job).withRootTimeIfAbsent(turn.now()), true);
    }

    /** A manual run of a dependent job belongs to that job's latest round, so that it can repair a failure there. */
    private Origin latestOrigin(Job job) {
        return state.active(job.name()).stream()
                .max(Comparator.comparing(Run::due))
                .map(run -> run.origin().withoutBackfill())
                .orElse(job.progress().lastOrigin());
    }
}
