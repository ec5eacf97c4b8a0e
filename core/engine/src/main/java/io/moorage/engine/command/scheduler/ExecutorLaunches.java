package io.moorage.engine.command.scheduler;

import io.moorage.api.ContainerInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.FrameworkId;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.ResourceRules;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.SharedDirectory;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.RunningExecutor;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Validates the executors of the tasks in one ACCEPT call, and collects those that are new on the agent. */
final class ExecutorLaunches {
    private static final Set<String> SANDBOX_ENTRIES = Set.of("containers", "tasks", "stdout", "stderr");

    private final LiveAgent agent;
    private final FrameworkId frameworkId;
    private final Role role;
    private final Map<ExecutorId, RunningExecutor> added = new LinkedHashMap<>();

    ExecutorLaunches(LiveAgent agent, FrameworkId frameworkId, Role role) {
        this.agent = agent;
        this.frameworkId = frameworkId;
        this.role = role;
    }

    /** Returns why an otherwise valid task cannot run in its executor, given what is left of the offer. */
    Optional<String> problem(TaskInfo task, Resources left) {
        return task.executor()
                .flatMap(info -> (info.custom() ? taskProblem(task) : memberProblem(task, info))
                        .or(() -> executorProblem(info, left.beside(task.resources())))
                        .map(cause -> "Cannot launch task '%s' in executor '%s': %s"
                                .formatted(
                                        task.taskId().value(), info.executorId().value(), cause)));
    }

    /** Records the executor of a valid task and returns what it takes from the offer. */
    Resources add(ExecutorInfo info) {
        if (known(info).isPresent()) {
            return Resources.NONE;
        }
        added.put(info.executorId(), new RunningExecutor(frameworkId, role, info));
        return info.resources();
    }

    boolean isNew(ExecutorInfo info) {
        return known(info).isEmpty();
    }

    Map<ExecutorId, RunningExecutor> added() {
        return added;
    }

    static Optional<String> groupProblem(SchedulerCall.LaunchGroup group) {
        if (group.tasks().size() > SchedulerCall.LaunchGroup.TASKS_MAX) {
            return Optional.of(
                    "A task group may have at most %d tasks.".formatted(SchedulerCall.LaunchGroup.TASKS_MAX));
        }
        return group.tasks().stream()
                .filter(task -> !task.executor().orElse(group.executor()).equals(group.executor()))
                .findFirst()
                .map(task -> "Task '%s' specifies an executor that differs from its group's. Remove it."
                        .formatted(task.taskId().value()))
                .or(() -> group.executor().custom() ? Optional.empty() : GroupNetworkRules.problem(group))
                .or(() -> group.executor().custom() ? Optional.empty() : kindProblem(group));
    }

    private static Optional<String> kindProblem(SchedulerCall.LaunchGroup group) {
        boolean hasMain = false;
        for (var task : group.tasks()) {
            var kind = GroupMemberKind.labelled(task);
            if (kind.isEmpty()) {
                return Optional.of("Label '%s' of task '%s' must be init, main or sidecar."
                        .formatted(GroupMemberKind.LABEL, task.taskId().value()));
            }
            hasMain |= kind.get() == GroupMemberKind.MAIN;
        }
        return hasMain || group.tasks().isEmpty()
                ? Optional.empty()
                : Optional.of("A task group needs at least one main task. Remove label '%s' from one."
                        .formatted(GroupMemberKind.LABEL));
    }

    private Optional<String> memberProblem(TaskInfo task, ExecutorInfo info) {
        if (task.group().isEmpty()) {
            return Optional.of("a DEFAULT executor runs only task groups. Use LAUNCH_GROUP.");
        }
        if (!info.command().value().isEmpty()
                || info.container().filter(ContainerInfo::hasImage).isPresent()) {
            return Optional.of("a DEFAULT executor has no command or image. Set them on its tasks.");
        }
        if (known(info).isPresent() && GroupNetworkRules.configuresNetwork(task)) {
            return Optional.of("the network of a running executor cannot change. Use a new executor ID.");
        }
        return task.sharedDirectories().stream()
                .map(SharedDirectory::name)
                .filter(SANDBOX_ENTRIES::contains)
                .findFirst()
                .map(name -> "the executor's sandbox uses the name '%s'. Rename the shared directory.".formatted(name));
    }

    private static Optional<String> taskProblem(TaskInfo task) {
        if (task.group().isEmpty() && !task.command().value().isEmpty()) {
            return Optional.of("a task has either a command or an executor. Remove one.");
        }
        if (!task.resources().persistentVolumes().isEmpty()) {
            return Optional.of("volumes are mounted when the executor starts. Move them to the executor's resources.");
        }
        if (!task.limits().equals(TaskLimits.NONE)) {
            return Optional.of("tasks that share a container cannot have limits. Remove them.");
        }
        return task.healthChecks().size() > 1
                ? Optional.of("the executor API carries only one health check. Remove the others.")
                : Optional.empty();
    }

    private Optional<String> executorProblem(ExecutorInfo info, Resources left) {
        var known = known(info);
        if (known.isPresent()) {
            return known.get().role().equals(role) && known.get().info().matches(info)
                    ? Optional.empty()
                    : Optional.of("it is running with a different ExecutorInfo or role. Use a new executor ID.");
        }
        if (info.custom()
                && info.command().value().isEmpty()
                && info.container().isEmpty()) {
            return Optional.of("the executor has neither a command nor a container.");
        }
        if (info.shutdownGracePeriod().filter(Duration::isNegative).isPresent()) {
            return Optional.of("the shutdown grace period is negative.");
        }
        if (!info.resources().shared().isEmpty()) {
            return Optional.of("an executor cannot use shared resources.");
        }
        if (!left.contains(info.resources())) {
            return Optional.of("the executor needs %s, but the task leaves %s of the offer. Wait for a larger offer."
                    .formatted(info.resources(), left.isEmpty() ? "nothing" : left));
        }
        return ResourceRules.problem(info.resources()).or(() -> ResourceRules.taskProblem(info.resources()));
    }

    private Optional<RunningExecutor> known(ExecutorInfo info) {
        return Optional.ofNullable(agent.executors().get(new ExecutorKey(frameworkId, info.executorId())))
                .or(() -> Optional.ofNullable(added.get(info.executorId())));
    }
}
