package io.moorage.api.task;

import io.moorage.api.Experimental;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import java.util.List;

/**
 * The {@code TASK_STARTING} messages with which an agent reports the steps that a task is in. An agent repeats one at least once a minute.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class TaskPreparation {
    private static final String START = "Preparing (";

    /** A runtime reports its images itself. The last three come from agents of the {@code PreviousRelease}. */
    private static final List<String> STARTS =
            List.of(START, "Pulling image ", "Loading image ", "Installing ", "Fetching ", "Downloading model ");

    private TaskPreparation() {}

    /** Returns the message for a task that waits for these steps. */
    public static String message(List<String> steps, String progress) {
        return "%s%s): %s".formatted(START, String.join(", ", steps), progress);
    }

    /** Returns whether a text is a {@link #message}. */
    public static boolean isStepReport(String message) {
        return message.startsWith(START);
    }

    /** Returns whether the task is being prepared, so that its program has not run yet. */
    public static boolean isReport(TaskStatus status) {
        return status.state() == TaskState.TASK_STARTING && STARTS.stream().anyMatch(status.message()::startsWith);
    }
}
