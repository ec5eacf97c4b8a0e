package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Kills tasks: a custom executor gets a KILL event, and any other task's container is stopped. */
record Kills(
        AgentConfig config, Streams streams, Session session, ExecutorTasks connections, ExecutorLifecycle lifecycle) {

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

    /** Passes a user's signal on. Nothing is journalled: if the task exits, it has finished or failed by itself. */
    void signal(Turn turn, ToAgent.SignalTask signal) {
        turn.image()
                .task(signal.task())
                .filter(held -> held.live() && !held.hosted() && held.pid().isPresent())
                .ifPresent(held -> turn.order(new AgentOutput.SignalMain(
                        held.container().orElseThrow(), held.pid().orElseThrow(), signal.signal())));
    }

    /** Kills a task that has reached its maximum completion time, without a grace period. */
    void outOfTime(Turn turn, TaskKey key) {
        turn.image()
                .task(key)
                .filter(held -> held.live() && held.killDeadline().isEmpty())
                .ifPresent(held -> {
                    turn.journal(new JournalRecord.TimeRanOut(held.frameworkId(), held.taskId(), turn.now()));
                    lifecycle.find(turn, held.containerId()).ifPresent(executor -> executor.requestStop(turn));
                    lifecycle.sigkill(turn, held.containerId());
                });
    }

    /** Kills the tasks that mount a copy of a named volume, with the other members of their groups. */
    void release(Turn turn, AgentInput.ReleaseVolume release) {
        var tasks = turn.image()
                .heldTasks()
                .filter(held -> held.live() && held.volumeBindings().anyMatch(release.binding()::equals))
                .flatMap(held -> Stream.concat(Stream.of(held.taskId()), held.group().stream())
                        .map(id -> new TaskKey(held.frameworkId(), id)))
                .distinct()
                .toList();
        blame(turn, tasks, release.cause());
        var grace = release.graceful() ? Optional.<Duration>empty() : Optional.of(Duration.ZERO);
        tasks.forEach(key -> live(turn, key).ifPresent(held -> end(turn, held, grace)));
    }

    /** Kills tasks that must leave this agent, each with its own grace period up to a limit. */
    void displace(Turn turn, List<TaskKey> tasks, String cause, Duration maxGracePeriod) {
        blame(turn, tasks, cause);
        tasks.forEach(key -> live(turn, key)
                .ifPresent(held -> end(
                        turn, held, Optional.of(ExecutorTimeouts.atMost(held.gracePeriod(config), maxGracePeriod)))));
    }

    /** Attributes the exits that recovery is about to find to {@code moor down}. */
    void stoppedOutside(Turn turn, Set<ContainerId> containers) {
        for (var held : turn.image().heldTasks().filter(HeldTask::live).toList()) {
            if (containers.contains(held.containerId())) {
                turn.displaced().put(held.containerId(), "The cluster was shut down with 'moor down'.");
                turn.journal(new JournalRecord.KillAsked(held.frameworkId(), held.taskId(), turn.now()));
            }
        }
    }

    private static void blame(Turn turn, List<TaskKey> tasks, String cause) {
        tasks.forEach(key ->
                live(turn, key).ifPresent(held -> turn.displaced().putIfAbsent(held.containerId(), cause)));
    }

    private static Optional<HeldTask> live(Turn turn, TaskKey key) {
        return turn.image().task(key).filter(HeldTask::live);
    }

    /** Kills all tasks and executors, each with its own grace period up to {@code maxGracePeriod}. */
    void endAll(Turn turn, Optional<Duration> maxGracePeriod) {
        endAll(turn, maxGracePeriod, Set.of());
    }

    /** Like {@link #endAll(Turn, Optional)}, except for the tasks and executors in the spared containers. */
    void endAll(Turn turn, Optional<Duration> maxGracePeriod, Set<ContainerId> spared) {
        var max = maxGracePeriod.orElse(ExecutorTimeouts.MAX);
        for (var held : turn.image().heldTasks().filter(HeldTask::live).toList()) {
            if (!spared.contains(held.containerId())) {
                var own = Optional.of(ExecutorTimeouts.atMost(held.gracePeriod(config), max));
                end(turn, held, TaskGroups.isNeededSidecar(turn.image(), held) ? maxGracePeriod : own);
            }
        }
        for (var executor : turn.image().heldExecutors()) {
            if (spared.contains(executor.containerId())) {
                continue;
            }
            var own = config.executors().gracePeriod(executor.info());
            lifecycle.stop(turn, executor.containerId(), Optional.of(ExecutorTimeouts.atMost(own, max)));
        }
    }

    private void end(Turn turn, HeldTask held, Optional<Duration> gracePeriod) {
        var custom = turn.image().executors().get(held.containerId());
        if (custom == null) {
            lifecycle.stop(turn, held.containerId(), gracePeriod);
            return;
        }
        connections.kill(turn, custom, held, gracePeriod);
        // An executor that never receives a task may never exit.
        if (!custom.subscribed() && turn.image().tasksOf(custom).isEmpty()) {
            lifecycle.stop(turn, custom.containerId(), Optional.empty());
        }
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
