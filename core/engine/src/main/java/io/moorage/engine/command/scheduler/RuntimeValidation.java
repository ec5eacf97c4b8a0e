package io.moorage.engine.command.scheduler;

import io.moorage.api.AgentInfo;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskStep;
import io.moorage.api.containerizer.RuntimeFeatures;
import java.util.Optional;

/** The check of a task that names a plugin's runtime or steps. An agent of the previous release would ignore the name. */
final class RuntimeValidation {
    private RuntimeValidation() {}

    static Optional<String> problem(TaskInfo task, AgentInfo agent) {
        return TaskSettings.of(task)
                .runtime()
                .flatMap(name -> agent.runtimes().stream()
                        .filter(runtime -> runtime.name().equals(name))
                        .findFirst()
                        .map(runtime -> RuntimeFeatures.problem(runtime.features(), task, false))
                        .orElseGet(
                                () -> Optional.of("agent '%s' has no runtime '%s'".formatted(agent.hostname(), name))))
                .map(cause -> "Cannot launch task '%s': %s. Choose another runtime."
                        .formatted(task.taskId().value(), cause))
                .or(() -> stepProblem(task, agent));
    }

    private static Optional<String> stepProblem(TaskInfo task, AgentInfo agent) {
        var steps = TaskSettings.of(task).steps();
        for (var step : steps) {
            var problem = steps.size() > TaskStep.STEPS_MAX
                    ? Optional.of("the task has more than %d steps".formatted(TaskStep.STEPS_MAX))
                    : step.problemAmong(agent.runtimes());
            if (problem.isPresent()) {
                return Optional.of("Cannot launch task '%s' with step '%.64s' on agent '%s': %s."
                        .formatted(task.taskId().value(), step.name(), agent.hostname(), problem.get()));
            }
        }
        return Optional.empty();
    }
}
