package io.moorage.agent.runtime.isolation;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Reads the cgroup v2 weight of Docker containers on this host. Needs no privileges; thread-safe. */
public final class DockerCpuWeight {
    /** The cgroup that is named after the container. The process may be in one below it. */
    private static final Pattern CGROUP = Pattern.compile("0::/(.*[0-9a-f]{64}(?:\\.scope)?)(?:/.*)?");

    private final Optional<CgroupRoot> root =
            CgroupRoot.of(CgroupMounts.ofThisProcess()).filter(CgroupRoot::v2);

    /** Returns the weight that a process task with these shares has. */
    public static long ofProcessTask(long shares) {
        return CgroupsV2.weight(shares);
    }

    /** Returns the weight of the container of a process; empty in version 1, or if the agent cannot see the cgroup. */
    public OptionalLong read(long pid) {
        return root.stream()
                .flatMap(top -> ContainerUsage.lines(Path.of("/proc/" + pid + "/cgroup")).stream()
                        .map(CGROUP::matcher)
                        .filter(line -> line.matches() && !line.group(1).startsWith(".."))
                        .map(line -> top.path().resolve(line.group(1)).resolve("cpu.weight")))
                .flatMap(file -> ContainerUsage.lines(file).stream())
                .mapToLong(Long::parseLong)
                .findFirst();
    }
}
