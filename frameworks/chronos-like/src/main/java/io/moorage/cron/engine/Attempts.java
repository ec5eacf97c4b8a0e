package io.moorage.cron.engine;

import io.moorage.api.ExitStatus;
import io.moorage.api.TaskId;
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
    private static final Duration START_PAUSE = Duration.ofSeconds(2);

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
            restored(turn, instance);
            return;
        }
        var end = TaskEnd.of(status, instance.location());
        var rule = job.get().definition().behavior().retry();
        if (instance.stopping().isEmpty()
                && end.cause() == TaskEnd.Cause.PREEMPTION
                && (rerunPreempted || instance.revocable() || !rule.countsDisruptions())) {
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
        boolean neverRan = end.result() == TaskEnd.Result.DROPPED
                || (end.result() == TaskEnd.Result.MISSING && !instance.running());
        if (instance.stopping().isEmpty() && !rule.countsDisruptions() && (neverRan || end.disrupted())) {
            var next = instance.run().anew(turn.entropy().hex());
            state.put(end.disrupted() ? next : next.at(turn.now().plus(START_PAUSE)));
            return;
        }
        retryOrFinish(turn, job.get(), instance, status, end);
    }

    /** Handles an end that uses an attempt. */
    private void retryOrFinish(Turn turn, Job job, Instance instance, TaskStatus status, TaskEnd end) {
        var rule = job.definition().behavior().retry();
        boolean disrupted = instance.stopping().isEmpty() && end.disrupted();
        var outcome = disrupted ? Outcome.LOST : outcome(instance, end);
        var message = replaced(instance, outcome) ? Ended.REPLACED : status.message();
        var entry = record(job, instance, outcome, status.exit(), message, status.timestamp());
        boolean retries = switch (outcome) {
            case SUCCEEDED -> false;
            case FAILED, LOST -> true;
            case KILLED -> rule.killed();
            case TIMED_OUT -> rule.timedOut();
        };
        boolean notStarted = end.result() == TaskEnd.Result.INVALID || end.cause() == TaskEnd.Cause.START_FAILURE;
        int retriesMin = notStarted ? rule.startRetriesMin() : 0;
        if (retries && canRetry(job, instance, retriesMin)) {
            var backoff = disrupted ? Duration.ZERO : rule.backoff().orElse(retryAfter);
            state.put(
                    instance.run().again(turn.now().plus(retriesMin > 0 && backoff.isZero() ? START_PAUSE : backoff)));
        } else {
            finish(turn, job, instance, entry);
        }
    }

    /** Finishes a run whose batch job has ended. The batch framework has done its retries. */
    void endedInBatch(Turn turn, Instance instance, Outcome outcome, String message, BatchRuns.Tasks tasks) {
        state.remove(instance);
        var text = replaced(instance, outcome) && outcome == Outcome.KILLED ? Ended.REPLACED : message;
        var run = instance.run();
        state.job(run.job()).ifPresent(job -> {
            var entry = new Ended(
                    instance.taskId(),
                    run.due(),
                    run.attempt() + tasks.retries(),
                    instance.agentId(),
                    instance.host(),
                    instance.startedAt(),
                    turn.now(),
                    outcome,
                    tasks.exit(),
                    text,
                    instance.elements(),
                    run.evictions(),
                    tasks.only());
            state.tell(job.name(), entry);
            finish(turn, job, instance, entry, tasks.failed());
        });
    }

    /** Ends an attempt from a backup. The lost masters may have received its result, and run the retries and dependent jobs. */
    void restored(Turn turn, Instance instance) {
        state.remove(instance);
        state.job(instance.run().job()).ifPresent(job -> {
            record(
                    job,
                    instance,
                    Outcome.LOST,
                    Optional.empty(),
                    "The result is unknown: the cluster was restored from a backup.",
                    turn.now());
            state.putProgress(job);
        });
    }

    /** Gives up an attempt on an unreachable agent. It may still be running, so a retry is opt-in. */
    void lost(Turn turn, Instance instance, String why) {
        state.remove(instance);
        state.job(instance.run().job()).ifPresent(job -> {
            var entry = record(job, instance, Outcome.LOST, Optional.empty(), why, turn.now());
            if (job.policy().unreachable().retry()
                    && canRetry(
                            job, instance, job.definition().behavior().retry().lostRetriesMin())
                    && instance.stagedAt().isAfter(state.restoredAt())) {
                state.put(instance.run().again(turn.now()));
            } else {
                finish(turn, job, instance, entry);
            }
        });
    }

    private static boolean canRetry(Job job, Instance instance, int retriesMin) {
        return instance.run().attempt() < Math.max(retriesMin, job.policy().retries())
                && instance.stopping().filter(Stop::cancelsRun).isEmpty();
    }

    private void finish(Turn turn, Job job, Instance instance, Ended last) {
        finish(turn, job, instance, last, Optional.of(last.taskId()));
    }

    private void finish(Turn turn, Job job, Instance instance, Ended last, Optional<TaskId> task) {
        if (replaced(instance, last.outcome())) {
            // The deleted instance may have been the only record that its slot is decided.
            state.putProgress(job);
        } else {
            runs.finish(
                    turn,
                    job,
                    instance.run().origin().withRootTimeIfAbsent(last.due()),
                    last.outcome() == Outcome.SUCCEEDED);
            notifications.finished(turn, job.name(), last, task);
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
                run.evictions(),
                Optional.empty());
        state.tell(job.name(), entry);
        return entry;
    }
}
