package io.moorage.agent.runtime;

import io.moorage.api.ContainerId;
import java.nio.file.Path;

/** The directories in which the steps of plugins prepare tasks. Only the agent can reach them, so a task needs a bind mount. */
public record StepDirectories(Path root) {
    /** Takes the agent's data directory. */
    public static StepDirectories in(Path data) {
        return new StepDirectories(data.resolve("extensions/steps"));
    }

    /** Returns the directory of a container's step, by its position in the field {@code prepare}. */
    public Path of(ContainerId id, int index) {
        return root.resolve(id.value() + "." + index);
    }
}
