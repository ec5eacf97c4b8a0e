package io.moorage.testkit;

import io.moorage.api.TaskId;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.SchedulerCall;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The agents' unacknowledged status updates for {@link SchedulerHost}. Of each task, only the oldest is sent. */
final class SimUpdates {
    private final Map<TaskId, Deque<TaskStatus>> byTask = new LinkedHashMap<>();

    /** Queues a status, and returns whether it is to be sent now. */
    boolean add(TaskStatus status) {
        var queue = byTask.computeIfAbsent(status.taskId(), id -> new ArrayDeque<>());
        queue.add(status);
        return queue.size() == 1;
    }

    /** Returns the task's next status. An acknowledgement of anything but the status that was sent is ignored. */
    Optional<TaskStatus> acknowledge(SchedulerCall.Acknowledge call) {
        var queue = byTask.get(call.taskId());
        if (queue == null
                || !queue.getFirst().uuid().equals(Optional.of(call.uuid()))
                || !queue.getFirst().agentId().equals(Optional.of(call.agentId()))) {
            return Optional.empty();
        }
        queue.removeFirst();
        if (queue.isEmpty()) {
            byTask.remove(call.taskId());
        }
        return Optional.ofNullable(queue.peekFirst());
    }

    Optional<TaskStatus> sent(TaskId taskId) {
        return Optional.ofNullable(byTask.get(taskId)).map(Deque::getFirst);
    }

    List<TaskStatus> sent() {
        return byTask.values().stream().map(Deque::getFirst).toList();
    }

    /** Discards the updates of a task whose agent has lost them. */
    void remove(TaskId taskId) {
        byTask.remove(taskId);
    }

    int size() {
        return byTask.values().stream().mapToInt(Deque::size).sum();
    }
}
