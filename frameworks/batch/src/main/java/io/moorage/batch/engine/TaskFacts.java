package io.moorage.batch.engine;

import io.moorage.api.TaskFiles;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.framework.model.ExitMessages;
import io.moorage.framework.model.ImageTag;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Backoff;
import io.moorage.workload.offer.AgentLabel;
import io.moorage.workload.spec.MachineChoice;
import io.moorage.workload.task.InstanceListener;
import io.moorage.workload.task.TaskEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What facts about tasks mean for their jobs. */
final class TaskFacts implements InstanceListener<LiveTask> {
    /** A task that could not be started did not run: it gets so many tries even where one is all it has. */
    static final int STARTS_MIN = 3;

    /** Agents that drop tasks before they run bound by nothing else how fast that is repeated. */
    static final BackoffPolicy PAUSES = new BackoffPolicy(Duration.ofSeconds(1), 2, Duration.ofMinutes(1));

    private final BatchState state;

    TaskFacts(BatchState state) {
        this.state = state;
    }

    @Override
    public void reached(Turn turn, LiveTask task, TaskStatus status) {
        if (status.state() == TaskState.TASK_RUNNING) {
            state.reached(task, LiveTask.Condition.RUNNING, turn.now());
            state.pause(state.jobOf(task), Optional.empty());
            ImageTag.reportedDigest(status).ifPresent(digest -> state.imageResolved(state.jobOf(task), digest));
        } else if (task.unreachableSince().isPresent()) {
            state.reached(task, LiveTask.Condition.STAGING, turn.now());
        }
        if (state.jobOf(task).brokenGang()) {
            turn.kill(task);
        }
    }

    @Override
    public void preempting(Turn turn, LiveTask task) {
        if (retriesDisrupted(task)) {
            state.jobOf(task).preempt();
        }
    }

    @Override
    public void draining(Turn turn, LiveTask task) {
        if (MachineChoice.onInterruptible(task.location())) {
            preempting(turn, task);
        }
    }

    @Override
    public void unreachable(Turn turn, LiveTask task) {
        state.reached(task, LiveTask.Condition.UNREACHABLE, turn.now());
    }

    @Override
    public boolean stopping(LiveTask task) {
        var job = state.jobOf(task);
        return job.ending() || job.brokenGang() || job.restarting().contains(task.taskId());
    }

    @Override
    public void ended(Turn turn, LiveTask task, TaskStatus status) {
        var job = state.jobOf(task);
        var end = TaskEnd.of(status, task.location());
        var lostInput = TaskFiles.lostTaskId(status)
                .filter(id -> job.definition().step().isPresent());
        if (lostInput.isPresent() && new StepFiles(state).rerun(job, lostInput.get())) {
            note(
                    turn,
                    job,
                    task,
                    Outcome.of(Outcome.Kind.NOT_STARTED),
                    "the outputs of task '%s' are lost, so that task runs again.".formatted(lostInput.get()));
            requeue(turn, job, task);
        } else if (job.restarting().contains(task.taskId()) && end.result() != TaskEnd.Result.SUCCEEDED) {
            requeue(turn, job, task);
        } else if (neverRan(task, end) || (end.disrupted() && retriesDisrupted(task) && !late(task, turn.now()))) {
            dropped(turn, task, end);
        } else {
            ended(turn, task, outcome(task, end, status, turn.now()), status.message());
        }
    }

    @Override
    public void gone(Turn turn, LiveTask task, TaskStatus status) {
        ended(turn, task, Outcome.of(Outcome.Kind.UNKNOWN), status.message());
    }

    /** Kills a task at its deadline. If its agent is unreachable, the attempt ends without the agent's confirmation. */
    void expired(Turn turn, LiveTask task) {
        turn.kill(task);
        if (task.unreachable()) {
            var job = state.jobOf(task);
            var definition = job.definition();
            var outcome = Outcome.of(late(task, turn.now()) ? Outcome.Kind.TIMED_OUT : Outcome.Kind.UNKNOWN);
            note(turn, job, task, outcome, unreachableMessage(task));
            boolean attemptsLeft = job.tries(task.ordinal()) + 1
                    < Math.max(2, definition.retry().attempts());
            endAttempt(
                    turn,
                    task,
                    outcome,
                    definition.unreachable().retry() && (job.brokenGang() ? job.failed() == 0 : attemptsLeft));
        }
    }

    static String unreachableMessage(LiveTask task) {
        return "agent %s is unreachable, and the task may still be running there."
                .formatted(AgentLabel.suffix(task.agentId()));
    }

    private boolean retriesDisrupted(LiveTask task) {
        return state.jobOf(task).definition().options().retryDisrupted();
    }

    /** The statuses of a framework that was torn down are discarded, so its tasks may have run without a stored start. */
    private boolean tornDown(LiveTask task) {
        return task.frameworkId().isPresent() && !task.frameworkId().equals(state.frameworkId());
    }

    private boolean neverRan(LiveTask task, TaskEnd end) {
        return end.result() == TaskEnd.Result.DROPPED
                || (end.result() == TaskEnd.Result.MISSING && !task.started() && !tornDown(task));
    }

    private Outcome outcome(LiveTask task, TaskEnd end, TaskStatus status, Instant now) {
        if (end.cause() == TaskEnd.Cause.TIME_LIMIT) {
            return Outcome.of(Outcome.Kind.TIMED_OUT);
        }
        if (TaskFiles.unsaved(status)) {
            return Outcome.OUTPUTS_UNSAVED;
        }
        return switch (end.result()) {
            case SUCCEEDED -> Outcome.of(Outcome.Kind.SUCCEEDED);
            case KILLED -> Outcome.of(late(task, now) ? Outcome.Kind.TIMED_OUT : Outcome.Kind.KILLED);
            case INVALID -> Outcome.of(Outcome.Kind.NOT_STARTED);
            case FAILED ->
                status.exit()
                        .map(Outcome::of)
                        .orElse(Outcome.of(
                                end.cause() == TaskEnd.Cause.START_FAILURE
                                        ? Outcome.Kind.NOT_STARTED
                                        : Outcome.Kind.UNKNOWN));
            case DROPPED, GONE, MISSING, UNKNOWN -> Outcome.of(Outcome.Kind.UNKNOWN);
        };
    }

    private boolean late(LiveTask task, Instant now) {
        return BatchState.deadlineOf(state.jobOf(task), task)
                .map(deadline -> !now.isBefore(deadline))
                .orElse(false);
    }

    private void ended(Turn turn, LiveTask task, Outcome outcome, String message) {
        var job = state.jobOf(task);
        if (job.brokenGang()) {
            // The first member that was lost has decided whether the gang restarts.
            if (job.failed() == 0) {
                requeue(turn, job, task);
            } else {
                endAttempt(turn, task, outcome, false);
            }
            return;
        }
        if (outcome.kind().failed() && job.preempted() && outcome.kind() != Outcome.Kind.TIMED_OUT) {
            // The member has probably failed because its peer is shutting down.
            requeue(turn, job, task);
            return;
        }
        if (outcome.kind().failed()) {
            note(turn, job, task, outcome, message);
        }
        if (outcome.kind() == Outcome.Kind.NOT_STARTED) {
            pause(turn, job);
        }
        boolean retry = triedAgain(job, outcome, job.tries(task.ordinal()) + 1);
        var backoff = job.definition().retry().backoff();
        if (retry && !backoff.isZero()) {
            state.pause(job, Optional.of(new Backoff(backoff, turn.now().plus(backoff), 1)));
        }
        endAttempt(turn, task, outcome, retry);
    }

    private void endAttempt(Turn turn, LiveTask task, Outcome outcome, boolean retry) {
        var job = state.jobOf(task);
        boolean again = retry && !job.ending() && job.mayLaunchAfter(task.launch());
        if (!again) {
            job.throughput().count(turn.now());
        }
        endLaunch(turn, job, task, again ? Outcome.NONE : outcome, job.tries(task.ordinal()) + 1);
    }

    private void endLaunch(Turn turn, Job job, LiveTask task, Outcome outcome, int tries) {
        boolean wasBroken = job.brokenGang();
        state.ended(task, outcome, tries);
        if (!wasBroken && job.brokenGang()) {
            job.live().forEach(turn::kill);
        }
    }

    /** Several that were dropped together are one failure. */
    private void pause(Turn turn, Job job) {
        if (job.pause().map(pause -> pause.due(turn.now())).orElse(true)) {
            state.pause(job, Optional.of(Backoff.afterFailure(job.pause(), PAUSES, turn.now())));
        }
    }

    static boolean triedAgain(Job job, Outcome outcome, int tries) {
        var policy = job.definition().retry();
        return switch (outcome.kind()) {
            case NONE, SUCCEEDED -> false;
            case EXITED ->
                tries < policy.attempts()
                        && (policy.exitCodes().isEmpty() || policy.exitCodes().contains(outcome.exitCode()));
            case TIMED_OUT ->
                policy.timedOut()
                        && tries < policy.attempts()
                        && policy.exitCodes().isEmpty();
            case SIGNALLED, OUT_OF_MEMORY, KILLED ->
                tries < policy.attempts() && policy.exitCodes().isEmpty();
            case UNKNOWN -> tries < policy.attempts();
            case NOT_STARTED -> tries < Math.max(policy.attempts(), STARTS_MIN);
        };
    }

    /** Queues a task again without counting an attempt, because it never ran or was disrupted. */
    private void dropped(Turn turn, LiveTask task, TaskEnd end) {
        var job = state.jobOf(task);
        if (end.cause() == TaskEnd.Cause.PREEMPTION) {
            state.preempted(turn, task);
        }
        if (!end.blameless()) {
            pause(turn, job);
        }
        requeue(turn, job, task);
    }

    private void requeue(Turn turn, Job job, LiveTask task) {
        boolean again = job.ending() || job.mayLaunchAfter(task.launch());
        endLaunch(
                turn,
                job,
                task,
                again ? Outcome.NONE : Outcome.of(Outcome.Kind.NOT_STARTED),
                job.tries(task.ordinal()));
    }

    static void note(Turn turn, Job job, LiveTask task, Outcome outcome, String message) {
        int index = job.definition().work().range().index(task.ordinal());
        boolean repeats = outcome.detail() != 0 && ExitMessages.onlyStatesExit(message);
        var suffix = message.isEmpty() || repeats ? "." : ": %.300s".formatted(message.replace(TaskFiles.UNSAVED, ""));
        job.failed(new Job.Failure(
                index,
                task.taskId(),
                task.agentId(),
                "Task %d %s%s".formatted(index, outcome.sentence(), suffix),
                turn.now()));
    }
}
