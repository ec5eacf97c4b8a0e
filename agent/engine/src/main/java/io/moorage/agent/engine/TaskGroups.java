package io.moorage.agent.engine;

import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** The built-in executor. Its tasks run like command tasks, but fail together; it exits with its last task. */
final class TaskGroups {
    private final Kills kills;
    private final ExecutorLifecycle lifecycle;

    TaskGroups(Kills kills, ExecutorLifecycle lifecycle) {
        this.kills = kills;
        this.lifecycle = lifecycle;
    }

    /** Splits tasks into the units that launch together: groups and single tasks. */
    static List<List<TaskInfo>> split(List<TaskInfo> tasks) {
        var units = new ArrayList<List<TaskInfo>>();
        var groups = new HashMap<List<TaskId>, List<TaskInfo>>();
        for (var task : tasks) {
            List<TaskInfo> unit = task.group().isEmpty()
                    ? new ArrayList<>(1)
                    : groups.computeIfAbsent(task.group(), ids -> new ArrayList<>());
            if (unit.isEmpty()) {
                units.add(unit);
            }
            unit.add(task);
        }
        return units;
    }

    /** Returns the active tasks in the group of a task. */
    static List<HeldTask> members(Turn turn, HeldTask held) {
        return held.group().stream()
                .flatMap(id -> turn.image().task(held.frameworkId(), id).stream())
                .filter(member -> member.live() && member.group().equals(held.group()))
                .toList();
    }

    /** Applies the group's rules after an event of the task's container. */
    void settle(Turn turn, HeldTask before) {
        if (before.group().isEmpty() || before.hosted()) {
            return;
        }
        var state = turn.image().task(before.key()).map(HeldTask::state).orElse(TaskState.TASK_KILLED);
        if (state.terminal() && state != TaskState.TASK_FINISHED) {
            members(turn, before).forEach(member -> kills.end(turn, member, Optional.empty()));
        }
        before.executorKey().flatMap(turn.image()::executor).ifPresent(executor -> settleExecutor(turn, executor));
    }

    /** Completes what a crash of the agent interrupted. */
    void resume(Turn turn) {
        turn.image().heldTasks().filter(held -> !held.live()).toList().forEach(held -> settle(turn, held));
        turn.image().heldExecutors().forEach(executor -> settleExecutor(turn, executor));
    }

    /** Removes a built-in executor without tasks, and kills the tasks of one that is shutting down. */
    void settleExecutor(Turn turn, HeldExecutor executor) {
        if (executor.info().custom()) {
            return;
        }
        if (executor.used().equals(executor.info().resources())) {
            lifecycle.complete(turn, executor);
        } else if (executor.stop().isPresent()) {
            turn.image().tasksOf(executor).forEach(held -> kills.end(turn, held, Optional.empty()));
        }
    }
}
