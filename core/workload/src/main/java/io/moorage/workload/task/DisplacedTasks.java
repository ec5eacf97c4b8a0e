package io.moorage.workload.task;

import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.workload.LaunchedTask;
import io.moorage.workload.Turn;
import io.moorage.workload.mount.VolumeKey;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** Gives up the tasks whose named volumes another agent holds. They can only write to a copy that is no longer used. */
final class DisplacedTasks<I extends LaunchedTask> {
    /** After a move, the task's own last status may still be on its way, and may report success. */
    private static final Duration STATUS_WAIT = Duration.ofSeconds(2);

    private final InstanceTracker<?, I> tracker;
    private final InstanceListener<I> listener;
    private final SequencedMap<TaskId, Instant> due = new LinkedHashMap<>();

    DisplacedTasks(InstanceTracker<?, I> tracker, InstanceListener<I> listener) {
        this.tracker = tracker;
        this.listener = listener;
    }

    void settle(Turn turn) {
        if (!turn.volumes().changedRoles().isEmpty()) {
            tracker.all().stream()
                    .filter(task -> leftVolume(turn, task).isPresent())
                    .forEach(task -> due.putIfAbsent(task.taskId(), turn.now().plus(STATUS_WAIT)));
        }
        for (int i = 0; i < Reconciliation.GONE_PER_TURN_MAX && !wakeAt().isAfter(turn.now()); i++) {
            tracker.find(due.pollFirstEntry().getKey())
                    .ifPresent(task -> leftVolume(turn, task).ifPresent(volume -> giveUp(turn, task, volume)));
        }
    }

    Instant wakeAt() {
        return due.isEmpty() ? Instant.MAX : due.firstEntry().getValue();
    }

    private Optional<VolumeKey> leftVolume(Turn turn, I task) {
        return task.namedVolumes().stream()
                .filter(volume -> turn.volumes().isElsewhere(volume, task.agentId()))
                .findFirst();
    }

    private void giveUp(Turn turn, I task, VolumeKey volume) {
        turn.kill(task);
        listener.displaced(
                turn,
                task,
                new TaskStatus(
                        task.taskId(),
                        TaskState.TASK_KILLED,
                        StatusSource.MASTER,
                        Optional.of(StatusReason.AGENT_DRAINING),
                        "Volume '%s' is now on another agent.".formatted(volume.name()),
                        Optional.of(task.agentId()),
                        turn.now(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }
}
