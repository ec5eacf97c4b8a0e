package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.InternetProtocol;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.RestartPolicy;
import io.moorage.agent.runtime.isolation.ParameterConflicts;
import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo.PortMapping;
import io.moorage.api.DockerOptions;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.DockerLimits;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Preparation.Isolation;
import io.moorage.api.tenancy.RoleUser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says in Docker's words what a task asks for. */
final class ContainerCreation {
    /** Tells a process which run of which task it belongs to, as for tasks without an image. */
    private static final String TOKEN = "MOORAGE_TASK_TOKEN";

    /** An engine takes no less. */
    private static final long MEM_BYTES_MIN = 6L << 20;

    private static final long SHM_BYTES_DEFAULT = 64L << 20;

    static final long CPU_PERIOD_MICROS = ParameterConflicts.CPU_PERIOD_MICROS;

    private final DockerConfig config;

    ContainerCreation(DockerConfig config) {
        this.config = config;
    }

    /**
     * Fills in what to create.
     *
     * @param mesos present for a container of type MESOS
     * @throws IllegalArgumentException with the reason, as part of a sentence, if the task asks for what cannot or must not be
     */
    void describe(
            ContainerConfig container,
            Isolation isolation,
            LogDrivers logs,
            Optional<MesosImage> mesos,
            CreateContainerCmd create)
            throws IOException {
        if (!isolation.execPrefix().isEmpty()) {
            throw new IllegalArgumentException(
                    "an isolator requires the wrapper command %s, which may not exist in the image"
                            .formatted(isolation.execPrefix()));
        }
        var info = container.task().container().orElseThrow();
        var host = new HostConfig()
                .withRestartPolicy(RestartPolicy.noRestart())
                .withPrivileged(info.privileged())
                .withMounts(ContainerMounts.of(container, info.volumes(), isolation));
        var command = container.task().command();
        mesos.ifPresentOrElse(image -> image.describe(command, create), () -> command(command, create));
        if (command.uris().stream()
                .anyMatch(uri -> uri.bundle().isPresent() && uri.outputFile().isEmpty())) {
            create.withWorkingDir(ContainerMounts.SANDBOX); // The parameter 'workdir' replaces it below.
        }
        container.task().terminal().ifPresent(size -> create.withTty(true).withStdinOpen(true));
        GroupNetworks.holder(config, container)
                .ifPresentOrElse(
                        holder -> host.withNetworkMode(GroupNetworks.JOIN + holder),
                        () -> connect(container, isolation, host, create));
        var parameters = new DockerParameters(IsolatorOptions.apply(isolation, info.parameters(), host));
        for (var parameter : info.parameters()) {
            DockerLimits.excess(parameter, Limits.of(container.task())).ifPresent(problem -> {
                throw new IllegalArgumentException(problem);
            });
        }
        limit(host, lowered(isolation.limits(), container));
        if ("true".equals(container.task().labels().get(DockerOptions.LARGE_SHM_LABEL))
                && parameters.last("ipc", "").isEmpty()) {
            // Shared memory counts toward the memory limit anyway. The parameter 'shm-size' replaces this below.
            Limits.of(container.task())
                    .memBytes()
                    .ifPresent(bytes -> host.withShmSize(Math.max(SHM_BYTES_DEFAULT, bytes)));
        }
        parameters.apply(create, host);
        InternalNetwork.restrict(container, host);
        TemporaryMounts.describe(container, host);
        host.withLogConfig(logs.choose(parameters, config));
        var mode = String.valueOf(host.getNetworkMode());
        if (!parameters.last("mac-address", "").isEmpty()
                && (mode.equals("host") || mode.startsWith(GroupNetworks.JOIN))) {
            throw new IllegalArgumentException(
                    "Docker parameter 'mac-address' needs a bridge or named network that the container does not share");
        }
        if (RoleUser.id(Objects.requireNonNullElse(create.getUser(), "")).isPresent()) {
            // The tenant chooses the image, so a setuid program in it must not make the task root.
            var options = new ArrayList<String>(Objects.requireNonNullElse(host.getSecurityOpts(), List.of()));
            options.add("no-new-privileges");
            host.withSecurityOpts(options);
        }
        var labels = new TreeMap<>(parameters.pairs("label"));
        labels.putAll(ContainerLabels.of(config.owner(), container));
        CustomNames.of(container)
                .ifPresent(name -> labels.put(CustomNames.LABEL, CustomNames.reference(config.owner(), container)));
        create.withName(name(container))
                .withLabels(labels)
                .withEnv(environment(container, isolation, parameters.pairs("env")))
                .withHostConfig(host);
    }

    private String name(ContainerConfig container) {
        return CustomNames.of(container).orElseGet(() -> ContainerLabels.name(config.owner(), container.containerId()));
    }

    /** Applies the container's Docker parameters to its limits. */
    static Limits lowered(Limits limits, ContainerConfig container) {
        return limits.tightened(
                DockerLimits.of(container.task().container().orElseThrow().parameters()));
    }

    private static void limit(HostConfig host, Limits limits) {
        limits.cpuShares().ifPresent(shares -> host.withCpuShares(Math.toIntExact(Math.min(shares, 262_144))));
        // In this form an engine takes more than its host has, as a limit may be.
        limits.cpuThousandths()
                .ifPresent(thousandths ->
                        host.withCpuPeriod(CPU_PERIOD_MICROS).withCpuQuota(thousandths * CPU_PERIOD_MICROS / 1_000));
        limits.memBytes().ifPresent(bytes -> {
            long enough = Math.max(MEM_BYTES_MIN, bytes);
            // As much with swap as without: none.
            host.withMemory(enough).withMemorySwap(enough);
        });
        limits.pidsMax().ifPresent(host::withPidsLimit);
    }

    /** As Mesos: a shell line takes the place of the entry point, anything else stands behind it. */
    private static void command(CommandInfo command, CreateContainerCmd create) {
        if (command.shell()) {
            create.withEntrypoint("/bin/sh").withCmd("-c", command.value());
            return;
        }
        var words = new ArrayList<String>();
        if (!command.value().isEmpty()) {
            words.add(command.value());
        }
        words.addAll(command.arguments());
        if (!words.isEmpty()) {
            create.withCmd(words);
        }
    }

    static String networkMode(ContainerConfig container) {
        var info = container.task().container().orElseThrow();
        return DockerOptions.value(info.parameters(), "network")
                .orElseGet(() -> container.networks().isEmpty()
                        ? info.network().name().toLowerCase(Locale.ROOT)
                        : container.networks().getFirst().name());
    }

    /** Sets the network and the published ports. */
    void connect(ContainerConfig container, Isolation isolation, HostConfig host, CreateContainerCmd create) {
        var mode = isolation.dockerOptions().contains(TenantBridge.OPTION)
                ? TenantBridge.OPTION.value()
                : networkMode(container);
        host.withNetworkMode(mode);
        InternalNetwork.describe(container, host, create);
        if (container.portMappings().isEmpty()) {
            return;
        }
        if (mode.equals("host") || mode.equals("none")) {
            throw new IllegalArgumentException(
                    "port mappings require network BRIDGE, not " + mode.toUpperCase(Locale.ROOT));
        }
        var ports = new Ports();
        var exposed = new ArrayList<ExposedPort>();
        for (var mapping : container.portMappings()) {
            var port = new ExposedPort(mapping.containerPort(), protocol(mapping));
            exposed.add(port);
            ports.bind(port, Ports.Binding.bindIpAndPort(config.ip(), hostPort(container, mapping)));
        }
        create.withExposedPorts(exposed);
        host.withPortBindings(ports);
    }

    private static InternetProtocol protocol(PortMapping mapping) {
        return switch (mapping.protocol().toLowerCase(Locale.ROOT)) {
            case "tcp", "" -> InternetProtocol.TCP;
            case "udp" -> InternetProtocol.UDP;
            default ->
                throw new IllegalArgumentException(
                        "unknown protocol '%s'; use tcp or udp".formatted(mapping.protocol()));
        };
    }

    /** As in Mesos, only ports that were offered to the task, or to the executor of its group. */
    private static int hostPort(ContainerConfig container, PortMapping mapping) {
        int port = mapping.hostPort();
        var task = container.task();
        var owner =
                container.parent().isPresent() ? task.executor().orElseThrow().resources() : task.resources();
        var offered = owner.flattened().ports();
        if (offered.ranges().stream().noneMatch(range -> range.begin() <= port && port <= range.end())) {
            throw new IllegalArgumentException(
                    "host port %d is not among the ports allocated to the task (%s)".formatted(port, offered));
        }
        return port;
    }

    /** What the agent gives, unless it describes the host, and what the task asks for, which wins. */
    private List<String> environment(
            ContainerConfig container, Isolation isolation, SortedMap<String, String> parameters) {
        var all = new TreeMap<>(isolation.environment());
        all.putAll(container.environment());
        all.keySet().removeAll(config.hostVariables());
        if (container.hasImageUser() && container.environment().containsKey("LANG")) {
            all.remove("LANG"); // An image may lack the host's locale, and PostgreSQL then fails to start.
        }
        all.putAll(container.task().command().environment());
        all.putAll(parameters);
        all.put("MESOS_SANDBOX", ContainerMounts.SANDBOX);
        all.put("MESOS_CONTAINER_NAME", name(container));
        if (container.task().executor().isPresent()) {
            all.put("MESOS_DIRECTORY", ContainerMounts.SANDBOX);
        }
        all.put(TOKEN, container.token());
        return all.entrySet().stream()
                // The name A=B would set A a second time.
                .filter(entry -> !entry.getKey().contains("=")
                        || !all.containsKey(entry.getKey().split("=", 2)[0]))
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
    }

    /** Returns the body of a request that changes a container's limits. The engine ignores null values. */
    static String update(Limits limits) {
        var host = new HostConfig();
        limit(host, limits);
        return "{\"CpuShares\":%s,\"CpuQuota\":%s,\"Memory\":%s,\"MemorySwap\":%s}"
                .formatted(host.getCpuShares(), host.getCpuQuota(), host.getMemory(), host.getMemorySwap());
    }
}
