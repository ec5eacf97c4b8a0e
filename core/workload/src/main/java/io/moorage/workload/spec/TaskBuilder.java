package io.moorage.workload.spec;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExecutorId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Experimental;
import io.moorage.api.ImageSettings;
import io.moorage.api.Resources;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskSubmission;
import io.moorage.api.Value;
import io.moorage.api.tenancy.ImageUser;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The builder of one task from a specification and the details of its launch. */
@Experimental
public final class TaskBuilder {
    private final TaskSpec spec;
    private final NavigableMap<String, String> env;
    private TaskCommand command;
    private Optional<String> workload = Optional.empty();
    private Collection<AgentId> excluded = List.of();
    private Optional<Integer> routedPort = Optional.empty();
    private Resources resources;
    private List<ContainerInfo.PortMapping> mappings = List.of();
    private TaskSubmission submission = TaskSubmission.EMPTY;

    /** Starts a task with the framework's variables, which those of the specification override. */
    public TaskBuilder(TaskSpec spec, Map<String, String> variables) {
        this.spec = spec;
        env = new TreeMap<>(variables);
        env.putAll(spec.env());
        spec.secrets().env().keySet().forEach(env::remove);
        command = spec.command();
        resources = spec.sizes().toResources();
    }

    /** Replaces the command of the specification. */
    public TaskBuilder command(TaskCommand replacement) {
        command = replacement;
        return this;
    }

    /** Sets variables that override those of the specification, except for its secrets. */
    public TaskBuilder overrideEnv(Map<String, String> variables) {
        env.putAll(variables);
        spec.secrets().env().keySet().forEach(env::remove);
        return this;
    }

    /** Requests host ports. The mappings are ignored on the host's network. */
    public TaskBuilder ports(Value.Ranges hostPorts, List<ContainerInfo.PortMapping> portMappings) {
        resources = resources.with(Resources.PORTS, hostPorts);
        mappings = spec.network().mode() == NetworkSpec.Mode.HOST ? List.of() : portMappings;
        return this;
    }

    /**
     * Sets {@code PORT} for one of the requested host ports. A container with its own network gets it at its own port, if one is given.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public TaskBuilder listen(int hostPort, Optional<Integer> ownPort) {
        int inside = ownPort.filter(any -> !mappings.isEmpty()
                        && (spec.image().isPresent() || !spec.network().named().isEmpty()))
                .orElse(hostPort);
        mappings = mappings.stream()
                .map(one -> one.hostPort() == hostPort ? new ContainerInfo.PortMapping(hostPort, inside, "tcp") : one)
                .toList();
        return overrideEnv(Map.of("PORT", Integer.toString(inside)));
    }

    /**
     * Lets ingresses reach a host port although the task is protected, because routes lead to it.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public TaskBuilder routed(int hostPort) {
        routedPort = Optional.of(hostPort);
        return this;
    }

    /** Sets, for the task history, when the work was submitted, which workloads it waited for, and when the scheduler kills it. */
    public TaskBuilder submitted(Instant at, List<String> after, Optional<Duration> timeLimit) {
        submission = submission.withAt(at).withAfter(after).withTimeLimit(timeLimit);
        return this;
    }

    /** Sets, for the task history, the priority of the task's job and how many of its tasks may run at once. */
    public TaskBuilder queued(Optional<Integer> priority, Optional<Integer> concurrency) {
        submission = submission.withQueueing(priority, concurrency);
        return this;
    }

    /** Sets the workload's ID, which named volumes list as their user. The default is the task's name. */
    public TaskBuilder workload(String id) {
        workload = Optional.of(id);
        return this;
    }

    /**
     * Names the agents on which the task must not run, so that its volumes do not move there.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public TaskBuilder excluding(Collection<AgentId> agents) {
        excluded = agents;
        return this;
    }

    /** Returns a shell command with the task's environment and user, for a health check. */
    public CommandInfo checkCommand(String line) {
        return CommandInfo.shell(line, env).as(spec.hostUser());
    }

    /** Returns the task. A custom executor gets the task's ID and no resources of its own. */
    public TaskInfo build(TaskId taskId, String name, AgentId agentId) {
        var task = TaskInfo.builder(taskId, agentId)
                .name(name)
                .resources(resources)
                .killGracePeriod(spec.options().stopTimeout())
                .python(spec.options().python().map(PythonSpec::environment))
                .models(spec.options().models().stream().map(ModelSpec::model).toList())
                .settings(TaskSettings.of(
                                spec.container().map(ContainerSpec::settings).orElse(ImageSettings.NONE),
                                spec.isConfined())
                        .withRoutedPort(routedPort)
                        .withSteps(spec.options().steps())
                        .withRuntime(spec.options().pluginRuntime())
                        .withGeneratedSecrets(spec.secrets().generatedNames()))
                .configFiles(spec.files());
        spec.secrets().addTo(task, spec.options());
        if (!spec.mounts().isEmpty()) {
            var placement = MountPlacement.of(workload.orElse(name), spec, excluded);
            task.volumes(spec.mounts().stream()
                    .map(mount -> mount.toLaunch(placement))
                    .toList());
        }
        if (!spec.constraints().isEmpty()) {
            task.submission(Optional.of(submission.withConstraints(spec.constraints().stream()
                    .map(one -> one.field() + ":" + one.operator()
                            + one.value().map(":"::concat).orElse(""))
                    .toList())));
        } else if (submission.at().isPresent()) {
            task.submission(Optional.of(submission));
        }
        if (!spec.options().outputs().isEmpty()) {
            task.files(Optional.of(new TaskFiles(List.of(), spec.options().outputs())));
        }
        if (spec.executor().isEmpty()) {
            return task.command(commandInfo(command)).container(container()).build();
        }
        var custom = spec.executor().get();
        var executor = new ExecutorInfo(
                ExecutorInfo.Type.CUSTOM,
                new ExecutorId(taskId.value()),
                name,
                "",
                Resources.NONE,
                commandInfo(TaskCommand.ofShell(custom.commandLine(command))),
                container(),
                Blob.EMPTY,
                Optional.empty(),
                new TreeMap<>());
        return task.executor(Optional.of(executor))
                .data(Blob.utf8(custom.taskData(command)))
                .build();
    }

    private CommandInfo commandInfo(TaskCommand given) {
        if (given.usesShell()) {
            return new CommandInfo(true, given.line(), List.of(), env, spec.fetch(), spec.hostUser());
        }
        // The program of an image is its entry point.
        var program = spec.image().isPresent() ? "" : given.argv().getFirst();
        return new CommandInfo(false, program, given.argv(), env, spec.fetch(), spec.hostUser());
    }

    Optional<ContainerInfo> container() {
        var container = spec.container().orElse(ContainerSpec.PROCESS);
        var networks = spec.network().named();
        if (container.image().isEmpty()) {
            return container.volumes().isEmpty() && networks.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ContainerInfo.process(container.volumes(), networks, mappings));
        }
        var parameters = new ArrayList<>(container.parameters());
        container.driverVolumes().forEach(volume -> parameters.add(volume.parameter()));
        // As in Mesos, Docker ignores the user of a command.
        spec.hostUser().ifPresent(user -> {
            parameters.removeIf(parameter -> parameter.key().equals("user"));
            parameters.add(new ContainerInfo.Parameter("user", user));
        });
        return Optional.of(new ContainerInfo(
                container.image(),
                spec.network().mode() == NetworkSpec.Mode.HOST
                        ? ContainerInfo.Network.HOST
                        : ContainerInfo.Network.BRIDGE,
                mappings,
                container.volumes(),
                parameters,
                container.forcePullImage(),
                container.privileged(),
                networks,
                false,
                spec.user().flatMap(ImageUser::parse).map(ImageUser::name)));
    }
}
