package io.moorage.engine.command.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.ConfigFileRules;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.PythonEnvironment;
import io.moorage.api.ResourceRules;
import io.moorage.api.Resources;
import io.moorage.api.SecretRules;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskModel;
import java.time.Duration;
import java.util.Optional;

/** Whether a task can be launched, in Mesos' order of rules; the first problem is the answer. */
public final class TaskValidation {
    static final int HEALTH_CHECKS_MAX = 16;

    /** Of the last task whose resources were in order: those that are launched together often want the same. */
    private Resources inOrder = Resources.NONE;

    public Optional<String> problem(TaskInfo task, AgentId agentId, boolean idTaken, Resources left, boolean shares) {
        var id = task.taskId().value();
        if (idTaken) {
            return Optional.of(
                    "Cannot launch task '%s': an active task already has this ID. Use a new ID.".formatted(id));
        }
        if (!task.agentId().equals(agentId)) {
            return Optional.of("Task '%s' specifies agent '%s', but the offer is for agent '%s'."
                    .formatted(id, task.agentId().value(), agentId.value()));
        }
        if (task.killGracePeriod().filter(Duration::isNegative).isPresent()) {
            return Optional.of("Task '%s' has a negative kill grace period.".formatted(id));
        }
        var content = SecretRules.problem(task)
                .or(() -> ConfigFileRules.problem(task))
                .or(() -> PythonEnvironment.problem(task))
                .or(() -> TaskModel.problem(task));
        if (content.isPresent()) {
            return Optional.of("Cannot launch task '%s': %s".formatted(id, content.get()));
        }
        if (task.healthChecks().size() > HEALTH_CHECKS_MAX) {
            return Optional.of("Task '%s' has more than %d health checks.".formatted(id, HEALTH_CHECKS_MAX));
        }
        if (!task.sharedDirectories().isEmpty()
                && task.executor().map(ExecutorInfo::custom).orElse(true)) {
            return Optional.of(
                    "Task '%s' shares a directory, which needs a task group with a DEFAULT executor.".formatted(id));
        }
        if (task.resources().isEmpty()) {
            return Optional.of("Task '%s' requests no resources. Request some cpus or mem.".formatted(id));
        }
        var wrong = shares
                ? ResourceRules.problemOfShares(task.resources()).or(() -> ResourceRules.taskProblem(task.resources()))
                : problem(task.resources());
        if (wrong.isPresent()) {
            return Optional.of("Cannot launch task '%s': %s".formatted(id, wrong.get()));
        }
        if (task.command().value().isEmpty()
                && task.container().filter(ContainerInfo::hasImage).isEmpty()
                && task.executor().filter(ExecutorInfo::custom).isEmpty()) {
            return Optional.of("Task '%s' has neither a command nor a container.".formatted(id));
        }
        if (!left.contains(task.resources())) {
            return Optional.of(
                    "Task '%s' needs %s, but the offer has %s left. Wait for a larger offer or request fewer resources."
                            .formatted(id, task.resources(), left.isEmpty() ? "nothing" : left));
        }
        return NetworkValidation.problem(task);
    }

    private Optional<String> problem(Resources resources) {
        if (resources.equals(inOrder)) {
            return Optional.empty();
        }
        var wrong = ResourceRules.problem(resources).or(() -> ResourceRules.taskProblem(resources));
        if (wrong.isEmpty()) {
            inOrder = resources;
        }
        return wrong;
    }
}
