package io.moorage.cron.engine;

import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.cron.engine.HistoryEntry.Ended;
import io.moorage.cron.engine.HistoryEntry.Outcome;
import io.moorage.cron.engine.Instance.Stop;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Evictions;
import io.moorage.workload.spec.MachineChoice;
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
        if (instance.stopping().isEmpty() && status.preempted() && (rerunPreempted || instance.revocable())) {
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
        if (instance.stopping().isEmpty() && neverWas(instance, status)) {
            // Nobody's failure: an offer had just been rescinded, the agent had less than it had offered, or it is
            // being drained.
            state.put(instance.run().anew(turn.entropy().hex()));
            return;
        }
        if (instance.stopping().isEmpty() && MachineChoice.interrupted(instance.location(), status)) {
            // The job has accepted this risk for a lower price, so the attempt does not count.
            state.put(instance.run().anew(turn.entropy().hex()));
            return;
        }
        boolean disrupted = instance.stopping().isEmpty() && status.disrupted();
        var outcome = disrupted ? Outcome.LOST : outcome(instance, status.state());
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

    /** The master, or the agent before it had started anything, refused the launch. */
    private static boolean neverWas(Instance instance, TaskStatus status) {
        return status.state() == TaskState.TASK_DROPPED
                && (status.reason().equals(Optional.of(StatusReason.INVALID_OFFERS)) || status.disrupted())
                && !instance.running();
    }

    private static Outcome outcome(Instance instance, TaskState ended) {
        if (ended == TaskState.TASK_FINISHED) {
            return Outcome.SUCCEEDED;
        }
        if (instance.stopping().isPresent()) {
            return switch (instance.stopping().get()) {
                case KILLED, REPLACED -> Outcome.KILLED;
                case TIMED_OUT -> Outcome.TIMED_OUT;
                case STAGED_TOO_LONG -> Outcome.FAILED;
            };
        }
        return switch (ended) {
            case TASK_LOST, TASK_GONE, TASK_GONE_BY_OPERATOR, TASK_UNKNOWN, TASK_DROPPED -> Outcome.LOST;
            case TASK_KILLED -> Outcome.KILLED;
            case TASK_FAILED,
                    TASK_ERROR,
                    TASK_FINISHED,
                    TASK_STAGING,
                    TASK_STARTING,
                    TASK_RUNNING,
                    TASK_KILLING,
                    TASK_UNREACHABLE -> Outcome.FAILED;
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
