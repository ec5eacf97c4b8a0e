package io.moorage.agent.runtime.plugged;

import io.moorage.agent.runtime.HostVolumes;
import io.moorage.agent.runtime.IsolatorChain;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.agent.runtime.account.AccountFiles;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Network;
import io.moorage.agent.runtime.forwarder.ForwardingTable.User;
import io.moorage.agent.runtime.isolation.ParameterConflicts;
import io.moorage.agent.runtime.isolation.PortsIsolator;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.ContainerInfo.Volume;
import io.moorage.api.DockerOptions;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.RuntimeFeatures;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Preparation;
import io.moorage.api.isolation.Preparation.Isolation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts everything that the agent adds to a launch into its configuration, so that a plugin's runtime needs nothing else. Blocks. */
final class PreparedLaunches {
    private static final Logger LOG = LoggerFactory.getLogger(PreparedLaunches.class);

    /** An image has its own values. */
    private static final Set<String> HOST_VARIABLES = Set.of("PATH", "JAVA_HOME");

    private static final String ADD_HOST = "add-host";

    private final IsolatorChain isolators;
    private final TaskNames.Source names;
    private final Predicate<ContainerId> ofTeam;

    PreparedLaunches(Isolator isolators, TaskNames.Source names, Predicate<ContainerId> ofTeam) {
        this.isolators = new IsolatorChain(List.of(new PortsIsolator(), isolators));
        this.names = names;
        this.ofTeam = ofTeam;
    }

    static Optional<UserIds> userOf(ContainerConfig config) {
        return config.task()
                .container()
                .flatMap(info -> DockerOptions.value(info.parameters(), "user"))
                .flatMap(AccountFiles.NONE::resolve);
    }

    /**
     * Returns the configuration for a runtime with these features.
     *
     * @throws IOException with the cause, also if the runtime would ignore a part of the task or of its isolation
     */
    ContainerConfig prepare(ContainerConfig config, List<String> features) throws IOException {
        var isolation = switch (isolators.prepare(config, Limits.of(config.task()))) {
            case Isolation accepted -> accepted;
            case Preparation.Refused refused -> throw new IOException(refused.sentence());
        };
        if (!isolation.execPrefix().isEmpty()
                || (config.hasImage() && !isolation.commandPrefix().isEmpty())) {
            throw new IOException("runtime '%s' cannot apply an isolator's wrapper command"
                    .formatted(RuntimeFeatures.runtimeOf(config.task())));
        }
        var task = isolated(config, isolation);
        // The task of a custom executor's container is the executor's program by now.
        var program = task.toBuilder()
                .executor(task.executor().filter(executor -> !executor.custom()))
                .build();
        var problem = RuntimeFeatures.problem(features, program, ofTeam.test(config.containerId()));
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        checkPorts(config);
        createSandbox(config);
        return withNames(config.withTask(task), features).withEnvironment(environment(config, isolation));
    }

    private static TaskInfo isolated(ContainerConfig config, Isolation isolation) throws IOException {
        var limits = isolation.limits();
        var task = config.task().toBuilder()
                .command(wrapped(config.task().command(), isolation.commandPrefix()))
                .limits(new TaskLimits(
                        limits.cpuThousandths().stream().boxed().findFirst(),
                        Optional.of(limits.memBytes().orElse(TaskLimits.UNBOUNDED))));
        var info = config.task().container().orElseGet(() -> ContainerInfo.process(List.of(), List.of(), List.of()));
        var parameters = new ArrayList<>(info.parameters());
        if (config.hasImage()) {
            parameters.removeIf(parameter -> isolation.dockerOptions().stream()
                    .anyMatch(option -> ParameterConflicts.replaces(option, parameter)));
            parameters.addAll(isolation.dockerOptions());
            isolation
                    .devices()
                    .forEach(
                            one -> parameters.add(new Parameter("device", one.hostPath() + ":" + one.containerPath())));
        }
        limits.pidsMax().ifPresent(count -> parameters.add(new Parameter("pids-limit", Long.toString(count))));
        var volumes = new ArrayList<Volume>();
        for (var volume : info.volumes()) {
            volumes.add(
                    volume.temporary().isPresent()
                            ? volume
                            : new Volume(
                                    source(config, volume).toString(),
                                    target(config, volume.containerPath()),
                                    volume.readOnly()));
        }
        isolation
                .mounts()
                .forEach(one ->
                        volumes.add(new Volume(one.hostPath(), target(config, one.containerPath()), one.readOnly())));
        return task.container(Optional.of(info.withParameters(parameters).withVolumes(volumes)))
                .build();
    }

    private static CommandInfo wrapped(CommandInfo command, List<String> prefix) {
        if (prefix.isEmpty()) {
            return command;
        }
        var argv = new ArrayList<>(prefix);
        if (command.shell()) {
            argv.addAll(List.of("/bin/sh", "-c", command.value()));
        } else {
            argv.add(command.value());
            command.arguments().stream().skip(1).forEach(argv::add);
        }
        return new CommandInfo(false, argv.getFirst(), argv, command.environment(), command.uris(), command.user());
    }

    private static Path source(ContainerConfig config, Volume volume) throws IOException {
        var sandbox = Path.of(config.sandbox());
        var whole = HostVolumes.persistent(config, volume);
        if (whole.isPresent() || Path.of(volume.hostPath()).isAbsolute()) {
            return HostVolumes.existing(whole.orElseGet(() -> HostVolumes.source(sandbox, volume)));
        }
        var source = HostVolumes.source(sandbox, volume);
        if (config.volumes().stream().anyMatch(own -> source.startsWith(sandbox.resolve(own.containerPath())))) {
            throw new IOException("'%s' is inside a volume; mount the whole volume".formatted(volume.hostPath()));
        }
        Sandbox.create(sandbox);
        return Files.createDirectories(source);
    }

    private static String target(ContainerConfig config, String containerPath) {
        return Path.of(config.hasImage() ? Sandbox.IN_IMAGE : config.sandbox())
                .resolve(containerPath)
                .normalize()
                .toString();
    }

    private static void checkPorts(ContainerConfig config) throws IOException {
        for (var mapping : config.portMappings()) {
            int port = mapping.hostPort();
            if (config.hostPorts().ranges().stream().noneMatch(range -> range.begin() <= port && port <= range.end())) {
                throw new IOException("host port %d is not among the ports allocated to the task".formatted(port));
            }
        }
    }

    /** A fetched archive may have left links under the names of the output files. */
    private static void createSandbox(ContainerConfig config) throws IOException {
        Sandbox.create(Path.of(config.sandbox()));
        for (var name : List.of("stdout", "stderr")) {
            var file = Path.of(config.sandbox(), name);
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                    || !Files.getAttribute(file, "unix:nlink").equals(1)) {
                Files.deleteIfExists(file);
                Files.createFile(file);
            }
        }
    }

    private static SortedMap<String, String> environment(ContainerConfig config, Isolation isolation) {
        var all = new TreeMap<>(config.environment());
        if (config.hasImage()) {
            all.keySet().removeAll(HOST_VARIABLES);
        }
        all.putAll(config.task().command().environment());
        isolation.environment().forEach(all::putIfAbsent);
        all.put("MESOS_SANDBOX", target(config, ""));
        all.put("MOORAGE_TASK_TOKEN", config.token());
        return all;
    }

    /** Gives an image the names of services. In the host's network they stay current. */
    private ContainerConfig withNames(ContainerConfig config, List<String> features) throws IOException {
        var info = config.task().container().orElseThrow();
        boolean onHost = info.network() == ContainerInfo.Network.HOST;
        boolean possible = config.hasImage()
                && info.network() != ContainerInfo.Network.NONE
                && features.contains(onHost ? RuntimeFeatures.MOUNTS : ADD_HOST)
                && info.volumes().stream().noneMatch(volume -> TaskNames.HOSTS.startsWith(volume.containerPath()));
        var own = possible ? names.of(config) : Optional.<TaskNames>empty();
        if (own.isEmpty()) {
            return config;
        }
        if (onHost) {
            var file = own.get().copyHostsFile(TaskNames.HOSTS);
            own.get().admit(new User(userOf(config).map(UserIds::uid).orElse(0)));
            return config.withTask(HostVolumes.added(
                    config.task(), List.of(new Volume(file.toString(), TaskNames.HOSTS.toString(), false))));
        }
        var parameters = new ArrayList<>(info.parameters());
        own.get().addresses().forEach((name, address) -> parameters.add(new Parameter(ADD_HOST, name + ":" + address)));
        own.get().prepareForwarder();
        return config.withTask(config.task().toBuilder()
                .container(Optional.of(info.withParameters(parameters)))
                .build());
    }

    /** Lets a running container with its own network connect to the names of services. */
    void started(ContainerConfig config, long pid) {
        var network = Path.of("/proc/%d/ns/net".formatted(pid));
        try {
            if (config.hasImage()
                    && config.task().container().orElseThrow().network() == ContainerInfo.Network.BRIDGE
                    && !Files.isSameFile(network, Path.of("/proc/self/ns/net"))) {
                var own = names.of(config);
                if (own.isPresent()) {
                    own.get().admit(Network.at(network));
                }
            }
        } catch (IOException e) {
            if (Files.exists(network)) {
                LOG.warn(
                        "Cannot give container '{}' the names of services: {}",
                        config.containerId().value(),
                        e.toString());
            }
        }
    }
}
