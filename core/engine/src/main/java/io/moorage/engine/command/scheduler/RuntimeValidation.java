package io.moorage.engine.command.scheduler;

import io.moorage.api.AgentInfo;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.containerizer.RuntimeFeatures;
import java.util.Optional;

/** The check of a task that names a plugin's runtime. An agent of the previous release would ignore the name. */
final class RuntimeValidation {
    private RuntimeValidation() {}

    static Optional<String> problem(TaskInfo task, AgentInfo agent) {
        return TaskSettings.of(task)
                .runtime()
                .flatMap(name -> agent.runtimes().stream()
                        .filter(runtime -> runtime.name().equals(name))
                        .findFirst()
                        .map(runtime -> RuntimeFeatures.problem(runtime.features(), task, false))
                        .orElseGet(() ->
                                Optional.of("agent '%s' has no runtime '%s'".formatted(agent.hostname(), name))))
                .map(cause -> "Cannot launch task '%s': %s. Choose another runtime."
                        .formatted(task.taskId().value(), cause));
    }
}
