package io.moorage.agent.engine;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Disk;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskToken;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerConfig.MountedVolume;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Describes new containers: their sandbox, volumes and environment. */
final class ContainerConfigs {
    private final AgentConfig config;

    ContainerConfigs(AgentConfig config) {
        this.config = config;
    }

    /** Returns the container of an executor, sized for its first tasks. Runtimes launch it like a command task. */
    ContainerConfig ofExecutor(Turn turn, ToAgent.Launch launch, List<TaskInfo> tasks) {
        var first = tasks.getFirst();
        var info = first.executor().orElseThrow();
        var program = TaskInfo.builder(new TaskId(info.executorId().value()), first.agentId())
                .name(info.name())
                .resources(info.resources()
                        .plus(Resources.sum(
                                tasks.stream().map(TaskInfo::resources).toList())))
                .command(info.command())
                .container(info.container())
                .labels(info.labels())
                .secrets(first.secrets())
                .secretFiles(first.secretFiles())
                .pullSecret(first.pullSecret())
                .configFiles(first.configFiles())
                .executor(first.executor())
                .devices(first.devices())
                .settings(info.custom() ? TaskSettings.of(first) : TaskSettings.NONE)
                .build();
        var container = ofTask(turn, launch, program);
        boolean checkpoint = launch.terms()
                .framework()
                .map(framework -> framework.profile().checkpoint())
                .orElse(true);
        var timeouts = config.executors();
        var environment = new TreeMap<>(container.environment());
        environment.remove("MESOS_TASK_ID");
        environment.put("MESOS_EXECUTOR_ID", info.executorId().value());
        environment.put("MESOS_SLAVE_ID", first.agentId().value());
        environment.put("MESOS_DIRECTORY", container.sandbox());
        environment.put("MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD", duration(timeouts.gracePeriod(info)));
        environment.put("MESOS_HTTP_COMMAND_EXECUTOR", "0");
        environment.put("LIBPROCESS_IP", turn.ip());
        environment.put("LIBPROCESS_PORT", "0");
        environment.put("MESOS_CHECKPOINT", checkpoint ? "1" : "0");
        if (checkpoint) {
            environment.put("MESOS_RECOVERY_TIMEOUT", duration(timeouts.recovery()));
            environment.put("MESOS_SUBSCRIPTION_BACKOFF_MAX", duration(timeouts.backoffMax()));
        }
        environment.putAll(info.command().environment());
        return container.withEnvironment(environment);
    }

    /** Formats a duration as a whole number with one of Mesos' units. */
    private static String duration(Duration time) {
        if (time.toMillisPart() != 0) {
            return time.toMillis() + "ms";
        }
        return time.toSecondsPart() == 0 ? time.toMinutes() + "mins" : time.toSeconds() + "secs";
    }

    /** Returns the containers of a task group, nested in that of their built-in executor. */
    List<ContainerConfig> ofGroup(Turn turn, HeldExecutor executor, List<TaskInfo> tasks) {
        var ports = Stream.concat(
                        executor.info().container().stream(), tasks.stream().flatMap(task -> task.container().stream()))
                .flatMap(container -> container.portMappings().stream())
                .distinct()
                .toList();
        var parent = new ContainerConfig.Parent(
                executor.containerId(), executor.container().sandbox(), ports);
        return tasks.stream()
                .map(task -> ofMember(turn, executor, parent, task))
                .map(member -> PythonLayout.activate(
                        member, config.workDir(), executor.terms().role()))
                .toList();
    }

    private ContainerConfig ofMember(Turn turn, HeldExecutor executor, ContainerConfig.Parent parent, TaskInfo task) {
        var frameworkId = executor.key().frameworkId();
        var containerId = new ContainerId(turn.entropy().uuid());
        var sandbox = nestedSandbox(parent, containerId);
        var persistent = volumes(task.with(executor.info().resources()));
        var volumes = new ArrayList<>(volumes(task));
        for (var shared : task.sharedDirectories()) {
            var path = persistent.stream()
                    .filter(one -> one.containerPath().equals(shared.name()))
                    .map(MountedVolume::hostPath)
                    .findFirst()
                    .orElse(parent.sandbox() + "/" + shared.name());
            volumes.add(new MountedVolume(path, shared.containerPath()));
        }
        var environment = environment(turn, frameworkId, task, sandbox);
        environment.putIfAbsent(
                "MESOS_EXECUTOR_ID", executor.info().executorId().value());
        executor.terms().role().ifPresent(role -> environment.putIfAbsent("MESOS_ALLOCATION_ROLE", role.value()));
        // The address in a private network is not known before the launch.
        if (Stream.of(executor.info().container(), task.container())
                .flatMap(Optional::stream)
                .allMatch(info -> info.network() == ContainerInfo.Network.HOST
                        && info.networks().isEmpty())) {
            environment.putIfAbsent("MESOS_CONTAINER_IP", turn.ip());
        }
        return new ContainerConfig(
                containerId,
                frameworkId,
                task,
                sandbox,
                volumes,
                environment,
                turn.entropy().token(),
                Optional.of(parent));
    }

    /** Returns a group member's next container. Its sandbox is new, because the last run may have left links in the old one. */
    static ContainerConfig ofNextRun(Turn turn, ContainerConfig last) {
        var containerId = new ContainerId(turn.entropy().uuid());
        var sandbox = nestedSandbox(last.parent().orElseThrow(), containerId);
        var environment = new TreeMap<>(last.environment());
        environment.replace("MESOS_SANDBOX", last.sandbox(), sandbox);
        var oldPaths = tokenVariables(last.task(), last.sandbox());
        tokenVariables(last.task(), sandbox)
                .forEach((name, path) -> environment.replace(name, oldPaths.get(name), path));
        return new ContainerConfig(
                containerId,
                last.frameworkId(),
                last.task(),
                sandbox,
                last.volumes(),
                environment,
                turn.entropy().token(),
                last.parent());
    }

    private static String nestedSandbox(ContainerConfig.Parent parent, ContainerId containerId) {
        return "%s/%s/%s".formatted(parent.sandbox(), SandboxLayout.NESTED, containerId.value());
    }

    ContainerConfig ofTask(Turn turn, ToAgent.Launch launch, TaskInfo task) {
        var frameworkId = launch.frameworkId();
        var containerId = new ContainerId(turn.entropy().uuid());
        var sandbox = SandboxLayout.sandbox(
                config.workDir(), turn.agentId().orElseThrow(), frameworkId, task.taskId(), containerId);
        var container = new ContainerConfig(
                containerId,
                frameworkId,
                task,
                sandbox,
                volumes(task),
                environment(turn, frameworkId, task, sandbox),
                turn.entropy().token());
        return PythonLayout.activate(container, config.workDir(), launch.terms().role());
    }

    private List<MountedVolume> volumes(TaskInfo task) {
        return task.resources().persistentVolumes().special().stream()
                .map(volume -> new MountedVolume(
                        VolumeLayout.path(config.workDir(), volume.kind()),
                        volume.kind().disk().flatMap(Disk::volume).orElseThrow().containerPath()))
                .toList();
    }

    /** The operator's, then ours, then the task's own, which wins; nothing of the agent's own environment. */
    private SortedMap<String, String> environment(Turn turn, FrameworkId frameworkId, TaskInfo task, String sandbox) {
        var environment = new TreeMap<>(config.environment());
        environment.put("MESOS_SANDBOX", sandbox);
        environment.put("MESOS_TASK_ID", task.taskId().value());
        environment.put("MESOS_AGENT_ID", turn.agentId().orElseThrow().value());
        environment.put("MESOS_FRAMEWORK_ID", frameworkId.value());
        environment.put("MOORAGE_HOST_IP", turn.ip());
        environment.putAll(tokenVariables(task, sandbox));
        environment.putAll(task.command().environment());
        return environment;
    }

    private static Map<String, String> tokenVariables(TaskInfo task, String sandbox) {
        if (TaskToken.scopeOf(task).isEmpty()) {
            return Map.of();
        }
        boolean hasImage = task.container().filter(ContainerInfo::hasImage).isPresent();
        var seenAt = hasImage ? "/mnt/mesos/sandbox" : sandbox;
        var variables = new TreeMap<>(TaskToken.VARIABLES);
        if (!hasImage) {
            variables.put(TaskToken.CLI_VARIABLE, TaskToken.CLI);
        }
        variables.replaceAll((name, file) -> String.join("/", seenAt, TaskToken.DIRECTORY, file));
        return variables;
    }
}
