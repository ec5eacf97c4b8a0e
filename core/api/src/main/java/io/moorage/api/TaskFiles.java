package io.moorage.api;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that a command task exchanges with other tasks of its framework. The master does not compare the roles of
 * those tasks, so a scheduler with several tenants must not let users choose the task of an input.
 *
 * @param inputs the outputs of earlier tasks, which the agent extracts before the command starts
 * @param outputs the files and directories in the sandbox that the agent archives when the command exits
 */
@Experimental
public record TaskFiles(List<Input> inputs, List<String> outputs) {
    /** The name of the tar archive of a task's outputs in its sandbox. */
    public static final String ARCHIVE = ".moorage-outputs.tar";

    public static final long ARCHIVE_BYTES_MAX = 64L << 30;

    /** A task with this label set to {@code true} does not fail because an output is missing. */
    public static final String OPTIONAL_LABEL = "moorage.outputs.optional";

    /** The start of the message of a task that fails only because of its outputs. */
    public static final String UNSAVED = "The command succeeded, but its outputs cannot be saved: ";

    private static final Pattern LOST = Pattern.compile("the outputs of task '([^']+)' are lost");

    /**
     * The outputs of one terminal task.
     *
     * @param directory the destination, relative to the sandbox
     * @param required whether the launch fails if the outputs are lost; otherwise they are omitted
     */
    public record Input(AgentId agentId, TaskId taskId, String directory, boolean required) {
        public Input {
            requireValid(directory);
        }

        /** Returns the cause of a launch failure that {@link TaskFiles#lostTaskId} recognizes. */
        public String lostMessage() {
            return "the outputs of task '%s' are lost".formatted(taskId.value());
        }
    }

    /** Returns whether a task has failed only because of its outputs. Its exit code is then the agent's, not the command's. */
    public static boolean unsaved(TaskStatus status) {
        return status.state() == TaskState.TASK_FAILED && status.message().startsWith(UNSAVED);
    }

    public TaskFiles {
        inputs = List.copyOf(inputs);
        outputs = List.copyOf(outputs);
        outputs.forEach(TaskFiles::requireValid);
    }

    /** Returns whether a path is relative and normalized, and has no backslash, which GNU tar reads as an escape. */
    public static boolean isValidPath(String path) {
        return !path.contains("\\")
                && Stream.of(path.split("/", -1))
                        .noneMatch(name -> name.isEmpty() || name.equals(".") || name.equals(".."));
    }

    /** Returns the ID of the task whose lost outputs caused this launch failure, if that is the cause. */
    public static Optional<String> lostTaskId(TaskStatus status) {
        return status.reason()
                .filter(StatusReason.CONTAINER_LAUNCH_FAILED::equals)
                .flatMap(reason -> LOST.matcher(status.message()).results().findFirst())
                .map(match -> match.group(1));
    }

    private static void requireValid(String path) {
        if (!isValidPath(path)) {
            throw new IllegalArgumentException("The path '%s' must be inside the sandbox.".formatted(path));
        }
    }
}
