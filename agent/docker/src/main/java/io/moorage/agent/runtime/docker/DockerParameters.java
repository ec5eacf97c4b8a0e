package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Device;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Link;
import com.github.dockerjava.api.model.Ulimit;
import com.github.dockerjava.api.model.Volume;
import com.github.dockerjava.api.model.VolumesFrom;
import io.moorage.api.ContainerInfo.Parameter;
import io.moorage.api.DockerOptions;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates {@link DockerOptions} for the engine's API. An invalid parameter causes {@link IllegalArgumentException}.
 *
 * <p>{@code security-opt} takes a seccomp profile as JSON, not as a file name, and with {@code pid} a kill sends
 * SIGTERM only to the container's first process. A remote {@code log-driver} needs Docker 20.10 for the sandbox's copy
 * of the output.
 */
final class DockerParameters {
    private final Map<String, List<String>> byOption;

    DockerParameters(List<Parameter> parameters) {
        parameters.forEach(parameter -> DockerOptions.problem(parameter).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        }));
        byOption = parameters.stream()
                .collect(Collectors.groupingBy(
                        DockerOptions::name, Collectors.mapping(Parameter::value, Collectors.toList())));
    }

    /** Sets the options, except those that {@link ContainerCreation} combines with the agent's own settings. */
    void apply(CreateContainerCmd create, HostConfig host) {
        byOption.forEach((option, values) -> set(option, values, create, host));
    }

    /** Returns the values of an option of the form NAME=VALUE. */
    SortedMap<String, String> pairs(String option) {
        return split(byOption.getOrDefault(option, List.of()), "=");
    }

    String last(String option, String absent) {
        return byOption.getOrDefault(option, List.of(absent)).getLast();
    }

    private static void set(String option, List<String> values, CreateContainerCmd create, HostConfig host) {
        var last = values.getLast();
        boolean enabled = !last.equals("false");
        switch (option) {
            case "env", "label", "log-driver", "log-opt", "name", "network" -> {}
            case "cpu-shares", "cpus", "memory" -> {} // See ContainerCreation.lowered.
            case "publish-all", "restart", "rm" -> {} // Their only valid values describe what the agent always does.
            case "add-host" -> host.withExtraHosts(values.toArray(String[]::new));
            case "blkio-weight" -> host.withBlkioWeight(Integer.valueOf(last));
            case "cap-add" -> host.withCapAdd(capabilities(values));
            case "cap-drop" -> host.withCapDrop(capabilities(values));
            case "cgroup-parent" -> host.withCgroupParent(last);
            case "cpu-period" -> host.withCpuPeriod(Long.valueOf(last));
            case "cpu-quota" -> host.withCpuQuota(Long.valueOf(last));
            case "cpuset-cpus" -> host.withCpusetCpus(last);
            case "cpuset-mems" -> host.withCpusetMems(last);
            case "device" ->
                host.withDevices(Stream.concat(
                                Stream.ofNullable(host.getDevices()).flatMap(Arrays::stream),
                                values.stream().map(Device::parse))
                        .toList());
            case "dns" -> host.withDns(values);
            case "dns-option" -> host.withDnsOptions(values);
            case "dns-search" -> host.withDnsSearch(values);
            case "domainname" -> create.withDomainName(last);
            case "entrypoint" -> create.withEntrypoint(last);
            case "expose" ->
                create.withExposedPorts(Stream.concat(
                                Stream.ofNullable(create.getExposedPorts()).flatMap(Arrays::stream),
                                values.stream().map(ExposedPort::parse))
                        .distinct()
                        .toList());
            case "group-add" -> host.withGroupAdd(values);
            case "hostname" -> create.withHostName(last);
            case "init" -> host.withInit(enabled);
            case "interactive" -> create.withStdinOpen(enabled || Boolean.TRUE.equals(create.isStdinOpen()));
            case "ip" -> create.withIpv4Address(last);
            case "ip6" -> create.withIpv6Address(last);
            case "ipc" -> host.withIpcMode(last);
            case "link" ->
                host.withLinks(values.stream()
                        .map(link -> Link.parse(link.contains(":") ? link : link + ":" + link))
                        .toList());
            case "mac-address" -> create.withMacAddress(last);
            case "memory-reservation" -> host.withMemoryReservation(DockerOptions.bytes(last));
            case "memory-swap" -> host.withMemorySwap(DockerOptions.bytes(last));
            case "memory-swappiness" -> host.withMemorySwappiness(Long.valueOf(last));
            case "mount" ->
                host.withMounts(Stream.concat(
                                Stream.ofNullable(host.getMounts()).flatMap(List::stream),
                                values.stream().map(DriverVolume::parse))
                        .toList());
            case "network-alias" -> create.withAliases(values);
            case "oom-kill-disable" -> host.withOomKillDisable(enabled);
            case "oom-score-adj" -> host.withOomScoreAdj(Integer.valueOf(last));
            case "pid" -> host.withPidMode(last);
            case "pids-limit" -> host.withPidsLimit(Long.valueOf(last));
            case "privileged" -> host.withPrivileged(enabled);
            case "read-only" -> host.withReadonlyRootfs(enabled);
            case "runtime" -> host.withRuntime(last);
            case "security-opt" -> host.withSecurityOpts(values);
            case "shm-size" -> host.withShmSize(DockerOptions.bytes(last));
            case "stop-signal" -> create.withStopSignal(last);
            case "sysctl" -> host.withSysctls(split(values, "="));
            case "tmpfs" -> host.withTmpFs(split(values, ":"));
            case "ulimit" ->
                host.withUlimits(values.stream().map(DockerParameters::ulimit).toList());
            case "user" -> create.withUser(last);
            case "userns" -> host.withUsernsMode(last);
            case "uts" -> host.withUtSMode(last);
            case "volume" -> volumes(values, create, host);
            case "volume-driver" -> host.withVolumeDriver(last);
            case "volumes-from" ->
                host.withVolumesFrom(values.stream().map(VolumesFrom::parse).toList());
            case "workdir" -> create.withWorkingDir(last);
            default -> throw new IllegalStateException("Docker option '%s' has no translation.".formatted(option));
        }
    }

    private static void volumes(List<String> values, CreateContainerCmd create, HostConfig host) {
        host.withBinds(values.stream()
                .filter(value -> value.contains(":"))
                .map(Bind::parse)
                .toList());
        create.withVolumes(values.stream()
                .filter(value -> !value.contains(":"))
                .map(Volume::new)
                .toList());
    }

    static SortedMap<String, String> split(List<String> values, String separator) {
        var pairs = new TreeMap<String, String>();
        for (var value : values) {
            var parts = value.split(separator, 2);
            pairs.put(parts[0], parts.length == 2 ? parts[1] : "");
        }
        return pairs;
    }

    private static Capability[] capabilities(List<String> names) {
        try {
            return names.stream()
                    .map(name ->
                            Capability.valueOf(name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "")))
                    .toArray(Capability[]::new);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("unknown capability in " + names, e);
        }
    }

    private static Ulimit ulimit(String value) {
        var parts = value.split("[=:]", -1);
        return new Ulimit(parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[parts.length - 1]));
    }
}
