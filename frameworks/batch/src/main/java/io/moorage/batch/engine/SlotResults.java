package io.moorage.batch.engine;

import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.batch.slot.Slot;
import io.moorage.workload.Turn;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Records the results of a slot's indexes, and decides about those that have none when the slot ends. */
record SlotResults(BatchState state, TaskFacts facts) {
    private static final Outcome UNKNOWN = Outcome.of(Outcome.Kind.UNKNOWN);

    void exited(Turn turn, LiveTask task, Slot.Exit exit) {
        var job = state.jobOf(task);
        var outcome = Outcome.of(new ExitStatus.Exited(exit.code()));
        boolean retry = TaskFacts.triedAgain(job, outcome, job.tries(exit.ordinal()) + 1);
        record(turn, task.at(exit.ordinal()), outcome, retry, "");
    }

    /** Lets all but the first indexes of the queue wait again. They must be known not to run. */
    void release(LiveTask task, int kept) {
        var job = state.jobOf(task);
        var queue = task.slot().orElseThrow().queue();
        while (queue.size() > kept) {
            job.unassign(queue.removeLast());
        }
    }

    /** Ends a slot whose outbox has been read to its end, or that never got an inbox. */
    void ended(Turn turn, LiveTask task, TaskStatus status) {
        var slot = task.slot().orElseThrow();
        // A slot that fails before its first index uses an attempt of that index, so it is not launched forever.
        release(task, slot.isFirstStarted() || slot.done() == 0 ? 1 : 0);
        if (slot.queue().isEmpty()) {
            state.removeTask(task);
        } else if (slot.isLate()) {
            facts.ended(
                    turn,
                    task,
                    status.with(TaskState.TASK_FAILED, Optional.of(StatusReason.MAX_COMPLETION_TIME_REACHED), ""));
        } else if (status.state() == TaskState.TASK_FINISHED) {
            lost(turn, task, "its slot exited without a result.");
        } else {
            facts.ended(turn, task, status);
        }
    }

    /** Ends a slot of which any index may have run. */
    void lost(Turn turn, LiveTask task, String message) {
        var job = state.jobOf(task);
        lost(turn, task, message, tries -> TaskFacts.triedAgain(job, UNKNOWN, tries));
    }

    /** Ends a slot on an unreachable agent, where it may still be running. */
    void abandoned(Turn turn, LiveTask task) {
        var definition = state.jobOf(task).definition();
        turn.kill(task);
        lost(
                turn,
                task,
                TaskFacts.unreachableMessage(task),
                tries -> definition.unreachable().retry()
                        && tries < Math.max(2, definition.retry().attempts()));
    }

    private void lost(Turn turn, LiveTask task, String message, IntPredicate retries) {
        var job = state.jobOf(task);
        for (int ordinal : task.slot().orElseThrow().queue()) {
            record(turn, task.at(ordinal), UNKNOWN, retries.test(job.tries(ordinal) + 1), message);
        }
        state.removeTask(task);
    }

    private void record(Turn turn, LiveTask attempt, Outcome outcome, boolean retry, String message) {
        var job = state.jobOf(attempt);
        if (outcome.kind().failed()) {
            TaskFacts.note(turn, job, attempt, outcome, message);
        }
        if (!retry) {
            job.throughput().count(turn.now());
        }
        state.attemptEnded(attempt, retry ? Outcome.NONE : outcome, job.tries(attempt.ordinal()) + 1);
    }
}
