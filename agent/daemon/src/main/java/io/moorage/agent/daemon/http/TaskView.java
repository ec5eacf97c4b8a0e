package io.moorage.agent.daemon.http;

import io.moorage.agent.engine.HeldTask;
import io.moorage.api.CommandInfo;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskStatus;
import io.moorage.api.containerizer.ContainerConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A task as Mesos' agents show one. Each has an executor of its own there, which is called like the task; here it is the command itself.
 *
 * @param statuses that were told, oldest first
 */
record TaskView(HeldTask held, List<TaskStatus> statuses) {
    private static final int COMMAND_LENGTH_MAX = 15;

    TaskView {
        statuses = List.copyOf(statuses);
    }

    String id() {
        return held.taskId().value();
    }

    /** Returns the update that awaits its acknowledgement, or else the last one. */
    Optional<TaskStatus> forwarded() {
        return held.head().or(() -> statuses.reversed().stream().findFirst());
    }

    String executorId() {
        return held.executorKey().map(key -> key.executorId().value()).orElseGet(this::id);
    }

    String frameworkId() {
        return held.frameworkId().value();
    }

    String name() {
        return held.task().map(TaskInfo::name).orElse("");
    }

    Resources resources() {
        return held.task().map(TaskInfo::resources).orElse(Resources.NONE);
    }

    Map<String, String> labels() {
        return held.task().map(TaskInfo::labels).map(Map::copyOf).orElse(Map.of());
    }

    /** Empty for one that was never begun. */
    String containerId() {
        return held.container().map(config -> config.containerId().value()).orElse("");
    }

    String directory() {
        return held.container().map(ContainerConfig::sandbox).orElse("");
    }

    /** Tools take the task's id and its command from it. */
    String executorName() {
        return "Command Executor (Task: %s) (Command: %s)"
                .formatted(
                        id(), held.task().map(task -> command(task.command())).orElse(""));
    }

    private static String command(CommandInfo command) {
        return command.shell()
                ? "sh -c '%s'".formatted(shortened(command.value()))
                : "[%s]".formatted(shortened(command.arguments().stream().collect(Collectors.joining(", "))));
    }

    private static String shortened(String text) {
        return text.length() > COMMAND_LENGTH_MAX ? text.substring(0, COMMAND_LENGTH_MAX - 3) + "..." : text;
    }
}
