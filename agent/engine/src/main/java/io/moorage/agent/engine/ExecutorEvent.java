package io.moorage.agent.engine;

import io.moorage.api.Blob;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An event for a subscribed custom executor. */
public sealed interface ExecutorEvent {
    /** The first event of a stream. */
    record Subscribed() implements ExecutorEvent {}

    /** The executor must run the task. */
    record Launch(TaskInfo task) implements ExecutorEvent {}

    /** The executor must run all the tasks. */
    record LaunchGroup(List<TaskInfo> tasks) implements ExecutorEvent {
        public LaunchGroup {
            tasks = List.copyOf(tasks);
        }
    }

    /** The executor must kill the task. */
    record Kill(TaskId taskId, Optional<Duration> gracePeriod) implements ExecutorEvent {}

    /** The agent has stored the update. */
    record Acknowledged(TaskId taskId, StatusUuid uuid) implements ExecutorEvent {}

    /** Bytes from the scheduler. */
    record Message(Blob data) implements ExecutorEvent {}

    /** The executor must kill its tasks and exit. */
    record Shutdown() implements ExecutorEvent {}

    /** The ERROR event: the agent no longer serves this subscription, and the executor should exit. */
    record Rejected(String message) implements ExecutorEvent {}
}
