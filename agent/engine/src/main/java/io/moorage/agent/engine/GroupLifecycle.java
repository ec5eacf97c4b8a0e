package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ContainerConfig;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The order in which the members of a task group start and stop.
 *
 * <pre>
 * sidecars that start first -> init, one at a time -> main and other sidecars -> main terminated -> sidecars stopped
 * </pre>
 */
final class GroupLifecycle {
    private final AgentConfig config;
    private final ExecutorLifecycle lifecycle;

    /**
     * Finished init containers, by the first task of their group. A private network is deleted with its last container,
     * so each is removed only after a successor has joined. After a restart, the runtimes remove them as orphans.
     */
    private final Map<TaskKey, ContainerId> networkKeepers = new HashMap<>();

    GroupLifecycle(AgentConfig config, ExecutorLifecycle lifecycle) {
        this.config = config;
        this.lifecycle = lifecycle;
    }

    /** Launches those of the journalled members that wait for no other. */
    void launch(Turn turn, List<HeldTask> members) {
        for (var member : members) {
            if (TaskGroups.isWaiting(turn.image(), member)) {
                // Schedulers give up on a task that stays in TASK_STAGING.
                executor(turn, member)
                        .progressed(
                                turn,
                                TaskGroups.awaited(turn.image(), member)
                                                .filter(TaskGroups::startsFirst)
                                                .isPresent()
                                        ? "Waiting for sidecars."
                                        : "Waiting for init containers.",
                                false);
            } else {
                turn.order(new AgentOutput.Launch(member.container().orElseThrow()));
            }
        }
    }

    /** Stops the members that must terminate before this one, and returns whether there are any. */
    boolean stopOthersFirst(Turn turn, HeldTask task, Optional<Duration> gracePeriod) {
        var awaited = TaskGroups.awaited(turn.image(), task);
        if (awaited.isPresent()) {
            lifecycle.stop(turn, awaited.get().containerId(), Optional.empty());
            return true;
        }
        if (TaskGroups.isAwaitedSidecar(task) || !TaskGroups.isNeededSidecar(turn.image(), task)) {
            return false;
        }
        mains(turn, task).forEach(main -> lifecycle.stop(turn, main.containerId(), Optional.empty()));
        // A requested grace period is a limit for the whole wait. The sidecar's own begins after the main members'.
        var lastMain = mains(turn, task).stream()
                .flatMap(main -> main.killDeadline().stream())
                .max(Comparator.naturalOrder());
        var from = lastMain.filter(at -> gracePeriod.isEmpty()).orElse(turn.now());
        var grace = gracePeriod.orElseGet(() -> task.gracePeriod(config));
        lifecycle.killBy(turn, executor(turn, task), ExecutorLifecycle.deadline(from, grace));
        return true;
    }

    /** Completes the stops that the agent's exit interrupted. */
    void resume(Turn turn) {
        for (var held : turn.image().heldTasks().filter(held -> !held.hosted()).toList()) {
            if (!held.live() && held.state() != TaskState.TASK_FINISHED) {
                stopAll(turn, held);
            } else if (held.live()
                    && held.kind() == GroupMemberKind.SIDECAR
                    && !TaskGroups.isNeededSidecar(turn.image(), held)) {
                lifecycle.stop(turn, held.containerId(), Optional.empty());
            }
        }
    }

    /** @param task the task before its start */
    void started(Turn turn, HeldTask task) {
        releaseNetwork(turn, task);
        if (!TaskGroups.isAwaitedSidecar(task)) {
            return;
        }
        var members = TaskGroups.members(turn, task);
        if (members.stream().anyMatch(member -> member.killDeadline().isPresent())) {
            cancel(turn, members, "Sidecar '%s' was killed.".formatted(task.name()), true);
        } else {
            launch(turn, later(members));
        }
    }

    /** Removes the init container that has kept the network for a member, which no longer needs it. */
    private void releaseNetwork(Turn turn, HeldTask member) {
        if (!member.group().isEmpty()) {
            Optional.ofNullable(networkKeepers.remove(groupKey(member)))
                    .ifPresent(id -> turn.order(new AgentOutput.Remove(id)));
        }
    }

    /**
     * Removes a task's container, and starts or stops the rest of its group.
     *
     * @param task the task before its terminal status
     * @param status that status; empty if the task has been abandoned
     */
    void terminated(Turn turn, HeldTask task, Optional<TaskStatus> status) {
        boolean finished =
                status.filter(last -> last.state() == TaskState.TASK_FINISHED).isPresent();
        boolean init = task.kind() == GroupMemberKind.INIT;
        var rest = TaskGroups.members(turn, task);
        releaseNetwork(turn, task);
        if (init
                && finished
                && !rest.isEmpty()
                && hasPrivateNetwork(task.container().orElseThrow())) {
            networkKeepers.put(groupKey(task), task.containerId());
        } else {
            turn.order(new AgentOutput.Remove(task.containerId()));
        }
        if (init && finished) {
            launch(turn, later(rest));
        } else if (init) {
            cancel(
                    turn,
                    rest,
                    failure(status).orElse("Init container '%s' was killed.".formatted(task.name())),
                    wasKilled(task));
        } else if (TaskGroups.isAwaitedSidecar(task)) {
            cancel(
                    turn,
                    rest,
                    "Sidecar '%s' did not start. %s"
                            .formatted(task.name(), failure(status).orElse(""))
                            .strip(),
                    wasKilled(task));
        } else if (task.kind() == GroupMemberKind.MAIN && mains(turn, task).isEmpty()) {
            rest.forEach(sidecar -> stopSidecar(turn, sidecar));
        } else if (!finished) {
            stopAll(turn, task);
        }
    }

    /** Each waiting member repeats the cause, because a scheduler may receive its status before that of the init container. */
    private void cancel(Turn turn, List<HeldTask> members, String cause, boolean killed) {
        for (var member : later(members)) {
            if (killed) {
                turn.journal(executor(turn, member).stopping(turn.now()));
            }
            executor(turn, member).cancelled(turn, cause);
        }
        members.stream().filter(TaskGroups::startsFirst).forEach(sidecar -> stopSidecar(turn, sidecar));
    }

    /** Returns the members that are not launched at once. */
    private static List<HeldTask> later(List<HeldTask> members) {
        return members.stream()
                .filter(member -> !TaskGroups.startsFirst(member))
                .toList();
    }

    private static boolean wasKilled(HeldTask task) {
        return task.killDeadline().isPresent() && task.timeRanOut().isEmpty();
    }

    private static Optional<String> failure(Optional<TaskStatus> status) {
        return status.filter(last -> last.state() == TaskState.TASK_FAILED).map(TaskStatus::message);
    }

    private void stopSidecar(Turn turn, HeldTask sidecar) {
        var deadline = ExecutorLifecycle.deadline(turn.now(), sidecar.gracePeriod(config));
        lifecycle.killBy(turn, executor(turn, sidecar), deadline);
        executor(turn, sidecar).requestStop(turn);
    }

    private void stopAll(Turn turn, HeldTask task) {
        TaskGroups.members(turn, task).forEach(member -> lifecycle.stop(turn, member.containerId(), Optional.empty()));
    }

    private static List<HeldTask> mains(Turn turn, HeldTask task) {
        return TaskGroups.members(turn, task).stream()
                .filter(member -> member.kind() == GroupMemberKind.MAIN)
                .toList();
    }

    private CommandExecutor executor(Turn turn, HeldTask member) {
        return (CommandExecutor) lifecycle.find(turn, member.containerId()).orElseThrow();
    }

    private static TaskKey groupKey(HeldTask member) {
        return new TaskKey(member.frameworkId(), member.group().getFirst());
    }

    private static boolean hasPrivateNetwork(ContainerConfig container) {
        return !container.networks().isEmpty()
                || container
                        .task()
                        .container()
                        .filter(info -> info.network() != ContainerInfo.Network.HOST)
                        .isPresent();
    }
}
