package io.moorage.agent.engine;

import io.moorage.agent.engine.Timers.Purpose;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Ends tasks: SIGTERM, after the grace period SIGKILL, and SIGKILL again until the end is seen. Who runs out of time has no grace. */
final class Kills {
    static final Duration SIGKILL_AGAIN = Duration.ofSeconds(10);
    private static final Duration GRACE_MAX = Duration.ofDays(365);

    /** Who may run for longer may run for ever. */
    private static final Duration LIMIT_MAX = Duration.ofDays(365 * 100);

    private final AgentConfig config;
    private final Timers timers;
    private final Streams streams;
    private final Session session;
    private final ExecutorLifecycle executors;

    Kills(AgentConfig config, Timers timers, Streams streams, Session session, ExecutorLifecycle executors) {
        this.executors = executors;
        this.config = config;
        this.timers = timers;
        this.streams = streams;
        this.session = session;
    }

    /** A framework wants the end of a task. Asking again may shorten the grace, never lengthen it. */
    void kill(Turn turn, ToAgent.Kill kill) {
        var held = turn.image().task(kill.frameworkId(), kill.taskId());
        if (held.isEmpty()) {
            session.send(turn, new ToMaster.StatusUpdates(List.of(unknown(turn, kill))));
        } else if (held.orElseThrow().live()) {
            end(turn, held.orElseThrow(), kill.gracePeriod());
        } else {
            streams.sendHead(turn, session, held.orElseThrow().key());
        }
    }

    /** Begins the end of a live task, or hastens it. */
    void end(Turn turn, HeldTask held, Optional<Duration> gracePeriod) {
        if (held.hosted()) {
            executors.kill(turn, held, gracePeriod);
            return;
        }
        var before = held.killDeadline();
        if (before.isPresent() && gracePeriod.isEmpty()) {
            return;
        }
        var deadline = turn.now().plus(grace(held, gracePeriod));
        if (before.isPresent() && !deadline.isBefore(before.orElseThrow())) {
            return;
        }
        turn.journal(new JournalRecord.KillAsked(held.frameworkId(), held.taskId(), deadline));
        timers.set(Purpose.KILL, held.key(), deadline);
        timers.cancel(Purpose.TIME, held.key());
        if (before.isEmpty()) {
            tell(turn, held.key());
            askToEnd(turn, held);
        }
    }

    private static void askToEnd(Turn turn, HeldTask held) {
        var containerId = held.container().orElseThrow().containerId();
        if (held.watched()) {
            turn.order(new AgentOutput.UnwatchHealth(containerId));
        }
        turn.order(new AgentOutput.Signal(containerId, SignalNames.SIGTERM));
    }

    /** Sees to it that a running task runs for no longer than it may, counted from when it was first seen to. */
    void limit(Turn turn, TaskKey key) {
        var held = turn.image().task(key).orElseThrow();
        held.task()
                .flatMap(TaskInfo::maxCompletionTime)
                .filter(max -> max.isPositive() && max.compareTo(LIMIT_MAX) < 0)
                .ifPresent(max -> timers.set(
                        Purpose.TIME, key, held.since().orElse(turn.now()).plus(max)));
    }

    /** A task has run for as long as it may. */
    void outOfTime(Turn turn, TaskKey key) {
        turn.image()
                .task(key)
                .filter(held -> held.live() && held.killDeadline().isEmpty())
                .ifPresent(held -> {
                    turn.journal(new JournalRecord.TimeRanOut(held.frameworkId(), held.taskId(), turn.now()));
                    askToEnd(turn, held);
                    overdue(turn, key);
                });
    }

    /** Ends all that lives, each in its own time, but in no more than that. */
    void endAll(Turn turn, Optional<Duration> maxGracePeriod) {
        for (var held : turn.image().heldTasks().filter(HeldTask::live).toList()) {
            var own = grace(held, Optional.empty());
            end(
                    turn,
                    held,
                    Optional.of(
                            maxGracePeriod.filter(max -> max.compareTo(own) < 0).orElse(own)));
        }
        turn.image().heldExecutors().forEach(executor -> executors.shutdown(turn, executor.key(), maxGracePeriod));
    }

    /** The polite signal again, for a container that has only now come up or was adopted. */
    void remind(Turn turn, HeldTask held, Instant deadline) {
        tell(turn, held.key());
        int signal = deadline.isAfter(turn.now()) ? SignalNames.SIGTERM : SignalNames.SIGKILL;
        held.container().ifPresent(container -> turn.order(new AgentOutput.Signal(container.containerId(), signal)));
    }

    /** Says once that the end of a running task has begun, to those who asked to be told; of an abandoned task nobody is. */
    private void tell(Turn turn, TaskKey key) {
        turn.image()
                .task(key)
                .filter(held -> held.state() == TaskState.TASK_RUNNING
                        && held.timeRanOut().isEmpty()
                        && held.terms().killingState()
                        && !turn.image().abandoned(held.key()))
                .ifPresent(held -> streams.queue(turn, session, held, Statuses.killing(turn, held)));
    }

    /** A new life goes on with the kills of the one before. */
    void resume(Turn turn) {
        turn.image()
                .heldTasks()
                .filter(held -> held.live() && !held.hosted())
                .forEach(held ->
                        held.killDeadline().ifPresent(deadline -> timers.set(Purpose.KILL, held.key(), deadline)));
    }

    /** Politeness ended, or SIGKILL was not enough so far. */
    void overdue(Turn turn, TaskKey key) {
        turn.image()
                .task(key)
                .filter(HeldTask::live)
                .flatMap(HeldTask::container)
                .ifPresent(container -> {
                    turn.order(new AgentOutput.Signal(container.containerId(), SignalNames.SIGKILL));
                    timers.set(Purpose.KILL, key, turn.now().plus(SIGKILL_AGAIN));
                });
    }

    private Duration grace(HeldTask held, Optional<Duration> gracePeriod) {
        var grace = gracePeriod
                .or(() -> held.task().flatMap(task -> task.killGracePeriod()))
                .orElse(config.killGracePeriod());
        return grace.isNegative() ? Duration.ZERO : grace.compareTo(GRACE_MAX) > 0 ? GRACE_MAX : grace;
    }

    private static ToMaster.StatusUpdate unknown(Turn turn, ToAgent.Kill kill) {
        TaskStatus status = Statuses.dropped(
                turn,
                kill.taskId(),
                StatusReason.EXECUTOR_TERMINATED,
                "Cannot kill task '%s': this agent has no such task."
                        .formatted(kill.taskId().value()),
                false);
        return new ToMaster.StatusUpdate(kill.frameworkId(), status, TaskState.TASK_DROPPED);
    }
}
