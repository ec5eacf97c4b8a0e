package io.moorage.cron.engine;

import io.moorage.api.ExitStatus;
import io.moorage.api.TaskStatus;
import io.moorage.cron.engine.HistoryEntry.Ended;
import io.moorage.cron.engine.HistoryEntry.Outcome;
import io.moorage.cron.engine.Instance.Stop;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.task.TaskEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Handles the end of an attempt: records it, and retries or finishes its run. */
final class Attempts {
    private final CronState state;
    private final Runs runs;
    private final Notifications notifications;
    private final Duration retryAfter;
    private final boolean rerunPreempted;
    private final Evictions evictions = new Evictions();

    Attempts(CronState state, Runs runs, Duration retryAfter, boolean rerunPreempted) {
        this.rerunPreempted = rerunPreempted;
        this.state = state;
        this.runs = runs;
        this.retryAfter = retryAfter;
        notifications = new Notifications(state);
    }

    void ended(Turn turn, Instance instance, TaskStatus status) {
        state.remove(instance);
        var job = state.job(instance.run().job());
        if (job.isEmpty()) {
            return;
        }
        if (status.uuid().isEmpty() && !instance.stagedAt().isAfter(state.restoredAt())) {
            // The lost masters may have received the result, and run the retries and dependent jobs.
            record(
                    job.get(),
                    instance,
                    Outcome.LOST,
                    Optional.empty(),
                    "The result is unknown: the cluster was restored from a backup.",
                    turn.now());
            state.putProgress(job.get());
            return;
        }
        var end = TaskEnd.of(status, instance.location());
        if (instance.stopping().isEmpty()
                && end.cause() == TaskEnd.Cause.PREEMPTION
                && (rerunPreempted || instance.revocable())) {
            if (instance.revocable()) {
                evictions.count(turn);
            }
            boolean counted = !instance.revocable() || Evictions.counts(instance.stagedAt(), turn.now());
            var regularWait = Optional.of(turn.now())
                    .filter(now ->
                            instance.revocable() && instance.run().evictions() + (counted ? 1 : 0) >= Evictions.MAX);
            state.put(instance.run().evicted(turn.entropy().hex(), counted, regularWait));
            return;
        }
        if (instance.stopping().isEmpty()
                && end.result() == TaskEnd.Result.DROPPED
                && end.blameless()
                && !instance.running()) {
            // Nothing was started: the offer was stale, or the agent is being drained.
            state.put(instance.run().anew(turn.entropy().hex()));
            return;
        }
        if (instance.stopping().isEmpty() && end.cause() == TaskEnd.Cause.INTERRUPTION) {
            // The job has accepted this risk for a lower price, so the attempt does not count.
            state.put(instance.run().anew(turn.entropy().hex()));
            return;
        }
        boolean disrupted = instance.stopping().isEmpty() && end.disrupted();
        var outcome = disrupted ? Outcome.LOST : outcome(instance, end);
        var message = replaced(instance, outcome) ? Ended.REPLACED : status.message();
        var entry = record(job.get(), instance, outcome, status.exit(), message, status.timestamp());
        if ((outcome == Outcome.FAILED || outcome == Outcome.LOST) && canRetry(job.get(), instance)) {
            state.put(instance.run().again(disrupted ? turn.now() : turn.now().plus(retryAfter)));
        } else {
            finish(turn, job.get(), instance, entry);
        }
    }

    /** Gives up an attempt on an unreachable agent. It may still be running, so a retry is opt-in. */
    void lost(Turn turn, Instance instance, String why) {
        state.remove(instance);
        state.job(instance.run().job()).ifPresent(job -> {
            var entry = record(job, instance, Outcome.LOST, Optional.empty(), why, turn.now());
            if (job.policy().unreachable().retry()
                    && canRetry(job, instance)
                    && instance.stagedAt().isAfter(state.restoredAt())) {
                state.put(instance.run().again(turn.now()));
            } else {
                finish(turn, job, instance, entry);
            }
        });
    }

    private static boolean canRetry(Job job, Instance instance) {
        return instance.run().attempt() < job.policy().retries()
                && instance.stopping().filter(Stop::cancelsRun).isEmpty();
    }

    private void finish(Turn turn, Job job, Instance instance, Ended last) {
        if (replaced(instance, last.outcome())) {
            // The deleted instance may have been the only record that its slot is decided.
            state.putProgress(job);
        } else {
            runs.finish(
                    turn,
                    job,
                    instance.run().origin().withRootTimeIfAbsent(last.due()),
                    last.outcome() == Outcome.SUCCEEDED);
            notifications.finished(turn, job.name(), last);
        }
    }

    private static boolean replaced(Instance instance, Outcome outcome) {
        return outcome != Outcome.SUCCEEDED && instance.stopping().equals(Optional.of(Stop.REPLACED));
    }

    private static Outcome outcome(Instance instance, TaskEnd end) {
        if (end.result() == TaskEnd.Result.SUCCEEDED) {
            return Outcome.SUCCEEDED;
        }
        if (instance.stopping().isPresent()) {
            return switch (instance.stopping().get()) {
                case KILLED, REPLACED -> Outcome.KILLED;
                case TIMED_OUT -> Outcome.TIMED_OUT;
                case STAGED_TOO_LONG -> Outcome.FAILED;
            };
        }
        return switch (end.result()) {
            case SUCCEEDED -> Outcome.SUCCEEDED;
            case FAILED, INVALID -> Outcome.FAILED;
            case KILLED -> Outcome.KILLED;
            case DROPPED, GONE, MISSING, UNKNOWN -> Outcome.LOST;
        };
    }

    private Ended record(
            Job job, Instance instance, Outcome outcome, Optional<ExitStatus> exit, String message, Instant at) {
        var run = instance.run();
        var entry = new Ended(
                instance.taskId(),
                run.due(),
                run.attempt(),
                instance.agentId(),
                instance.host(),
                instance.startedAt(),
                at,
                outcome,
                exit,
                message,
                instance.elements(),
                run.evictions());
        state.tell(job.name(), entry);
        return entry;
    }
}
