package io.moorage.agent.runtime.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The idle cgroup at the top of the host's hierarchy that is the parent of an agent's revocable Docker containers. With
 * Docker's systemd driver it is a slice. Blocks; thread-safe.
 */
public final class DockerIdleParent {
    private static final Logger LOG = LoggerFactory.getLogger(DockerIdleParent.class);

    private final CgroupMounts mounts = CgroupMounts.ofThisProcess();
    private final Optional<CgroupRoot> root = CgroupRoot.of(mounts);
    private final String name;
    private final String slice;

    /** @param owner identifies the agent */
    public DockerIdleParent(String owner) {
        // A dash would nest the slice in another one.
        name = "moorage_%s_revocable".formatted(CgroupSearch.digest(owner));
        slice = name + ".slice";
    }

    /** Returns the name of the cgroup, and of the slice without its suffix. */
    public String name() {
        return name;
    }

    /** Returns why the agent cannot create the parent, and the fix, as part of a sentence. */
    public Optional<String> problem() {
        return root.isEmpty()
                ? Optional.of("no cgroups are mounted. Mount cgroupfs")
                : root.get().problem();
    }

    /** Creates the parent unless it exists, and returns the value of Docker's option {@code cgroup-parent}. */
    public synchronized String create(boolean systemdDriver) throws IOException {
        var top = root.orElseThrow();
        var cgroup = top.path().resolve(systemdDriver ? slice : name);
        if (systemdDriver && !Files.isDirectory(cgroup)) {
            var systemd = Systemd.ofThisHost().orElseThrow(() -> new IOException("the agent cannot reach systemd"));
            CgroupRoot.makeIdle(systemd, slice);
            systemd.run(List.of("systemctl", "start", slice));
        } else if (!systemdDriver && top.v2()) {
            new CgroupSubtree(top.path()).createParent(name);
        }
        CgroupRoot.makeIdle(Files.createDirectories(cgroup));
        return systemdDriver ? slice : "/" + name;
    }

    /** Returns whether a process of this host is in one of the parent's containers. */
    public boolean contains(long pid) {
        return ContainerUsage.lines(Path.of("/proc/" + pid + "/cgroup")).stream()
                .anyMatch(line -> line.contains(":/" + name));
    }

    /**
     * Counts of out-of-memory events.
     *
     * @param kills the processes that the kernel has killed on this host, for any reason
     * @param atOwnLimit how often the parent's containers ran out at their own limit; absent in version 1
     */
    public record OutOfMemoryCounts(long kills, Optional<Long> atOwnLimit) {}

    public OutOfMemoryCounts outOfMemoryCounts() {
        return new OutOfMemoryCounts(
                CgroupDirectory.number(Path.of("/proc/vmstat"), "oom_kill"),
                root.filter(CgroupRoot::v2)
                        .map(top -> Stream.of(name, slice)
                                .mapToLong(parent ->
                                        CgroupDirectory.number(top.path().resolve(parent + "/memory.events"), "oom"))
                                .sum()));
    }

    /** Removes the parent, which the engine copies into every hierarchy, unless it has containers. */
    public synchronized void removeIfEmpty() {
        try {
            var cgroup = root.map(top -> top.path().resolve(slice)).filter(Files::isDirectory);
            var systemd = Systemd.ofThisHost();
            if (cgroup.isPresent() && systemd.isPresent() && !CgroupDirectory.mayHoldOthers(cgroup.get())) {
                systemd.get().run(List.of("systemctl", "stop", slice));
                systemd.get().run(List.of("systemctl", "revert", slice));
            }
            for (var point : mounts.points()) {
                new CgroupDirectory(point.resolve(name)).removeIfEmpty();
                new CgroupDirectory(point.resolve(slice)).removeIfEmpty();
            }
        } catch (IOException e) {
            LOG.warn("Cannot remove unit '{}': {}", slice, e.getMessage());
        }
    }
}
