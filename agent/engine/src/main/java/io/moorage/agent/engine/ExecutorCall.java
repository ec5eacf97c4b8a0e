package io.moorage.agent.engine;

import io.moorage.api.Blob;
import io.moorage.api.TaskId;
import io.moorage.api.TaskStatus;
import java.util.List;

/** A call of a custom executor, or the loss of its event stream. */
public sealed interface ExecutorCall {
    /** Opens the event stream, with the tasks and updates for which the executor has no acknowledgement. */
    record Subscribe(List<TaskId> tasks, List<TaskStatus> updates) implements ExecutorCall {
        public Subscribe {
            tasks = List.copyOf(tasks);
            updates = List.copyOf(updates);
        }
    }

    /** Reports a status, which must have a UUID. */
    record Update(TaskStatus status) implements ExecutorCall {}

    /** Sends bytes to the scheduler. */
    record Message(Blob data) implements ExecutorCall {}

    /** The event stream was closed. */
    record Disconnected() implements ExecutorCall {}
}
