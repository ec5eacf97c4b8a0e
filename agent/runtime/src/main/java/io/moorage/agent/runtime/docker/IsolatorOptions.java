package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Device;
import com.github.dockerjava.api.model.DeviceRequest;
import com.github.dockerjava.api.model.HostConfig;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.isolation.Preparation.Isolation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies isolators' devices, command prefixes and Docker options. They may use more options than tasks may. */
public final class IsolatorOptions {
    /** Each setter receives all values of its option. There is no 'pid': {@link ShellTermination} signals every visible process. */
    private static final Map<String, BiConsumer<HostConfig, List<String>>> SETTERS = Map.ofEntries(
            Map.entry("blkio-weight", (host, values) -> host.withBlkioWeight(Integer.valueOf(values.getLast()))),
            Map.entry(
                    "cap-add",
                    (host, values) -> host.withCapAdd(
                            values.stream().map(DockerParameters::capability).toArray(Capability[]::new))),
            Map.entry("cgroup-parent", (host, values) -> host.withCgroupParent(values.getLast())),
            Map.entry("cpuset-cpus", (host, values) -> host.withCpusetCpus(values.getLast())),
            Map.entry("cpuset-mems", (host, values) -> host.withCpusetMems(values.getLast())),
            Map.entry("gpus", IsolatorOptions::gpus),
            Map.entry("group-add", HostConfig::withGroupAdd),
            Map.entry("ipc", (host, values) -> host.withIpcMode(values.getLast())),
            Map.entry("oom-score-adj", (host, values) -> host.withOomScoreAdj(Integer.valueOf(values.getLast()))),
            Map.entry("runtime", (host, values) -> host.withRuntime(values.getLast())),
            Map.entry("security-opt", HostConfig::withSecurityOpts),
            Map.entry("sysctl", IsolatorOptions::sysctls));

    private IsolatorOptions() {}

    /** Throws {@link IllegalArgumentException} if an option is unknown, or one that only isolators have is malformed. */
    public static void validate(List<Parameter> options) {
        set(options, new HostConfig());
    }

    /** Returns the task's parameters followed by the remaining options, which therefore override them. */
    static List<Parameter> apply(Isolation isolation, List<Parameter> ofTask, HostConfig host) {
        host.withDevices(isolation.devices().stream()
                .distinct()
                .map(device -> new Device("rw", device.containerPath(), device.hostPath()))
                .toList());
        set(isolation.dockerOptions(), host);
        return Stream.concat(
                        ofTask.stream(),
                        isolation.dockerOptions().stream().filter(option -> !SETTERS.containsKey(option.key())))
                .toList();
    }

    private static void set(List<Parameter> options, HostConfig host) {
        options.stream()
                .filter(option -> !DockerParameters.ALLOWED.contains(option.key()))
                .collect(Collectors.groupingBy(
                        Parameter::key, Collectors.mapping(Parameter::value, Collectors.toList())))
                .forEach((name, values) -> {
                    var setter = SETTERS.get(name);
                    if (setter == null) {
                        throw new IllegalArgumentException("unknown Docker option '%s'; use one of %s"
                                .formatted(
                                        name,
                                        Stream.concat(SETTERS.keySet().stream(), DockerParameters.ALLOWED.stream())
                                                .sorted()
                                                .toList()));
                    }
                    setter.accept(host, values);
                });
    }

    private static void gpus(HostConfig host, List<String> values) {
        host.withDeviceRequests(List.of(new DeviceRequest()
                .withDeviceIds(List.of(String.join(",", values).split(",", -1)))
                .withCapabilities(List.of(List.of("gpu")))));
    }

    private static void sysctls(HostConfig host, List<String> values) {
        var sysctls = new TreeMap<String, String>();
        values.forEach(value -> DockerParameters.put(sysctls, new Parameter("sysctl", value)));
        host.withSysctls(sysctls);
    }

    /** Puts a prefix before the entry point. Docker then ignores the image's entry point and command, so they are copied. */
    static void wrap(DockerEngine engine, List<String> prefix, CreateContainerCmd create)
            throws EngineUnavailableException {
        if (prefix.isEmpty()) {
            return;
        }
        var entrypoint = create.getEntrypoint();
        if (entrypoint == null) {
            var image = engine.call(docker -> docker.inspectImageCmd(Objects.requireNonNull(create.getImage()))
                            .exec())
                    .getConfig();
            if (image != null) {
                entrypoint = image.getEntrypoint();
                if (create.getCmd() == null && image.getCmd() != null) {
                    create.withCmd(image.getCmd());
                }
            }
        }
        // A single empty word clears the entry point.
        var words = entrypoint == null || List.of(entrypoint).equals(List.of(""))
                ? Stream.<String>empty()
                : Stream.of(entrypoint);
        create.withEntrypoint(Stream.concat(prefix.stream(), words).toList());
    }
}
