package io.moorage.agent.runtime.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The mount point of the hierarchy that has the CPU controller. The kernel compares two processes where their cgroups
 * branch, so only an idle cgroup directly below the host's root yields to every other process.
 */
record CgroupRoot(Path path, boolean v2) {
    private static final String IDLE = "cpu.idle";

    static Optional<CgroupRoot> of(CgroupMounts mounts) {
        return mounts.v1("cpu")
                .map(mount -> new CgroupRoot(mount.point(), false))
                .or(() -> mounts.v2().map(mount -> new CgroupRoot(mount.point(), true)));
    }

    /** Returns why the agent cannot create cgroups at the top of the host's hierarchy, and the fix. */
    Optional<String> problem() {
        if (v2 ? Files.exists(path.resolve("cgroup.type")) : !Files.exists(path.resolve("release_agent"))) {
            return Optional.of("the agent runs in a container that hides the host's cgroups. Run it on the host");
        }
        return Files.isWritable(path)
                ? Optional.empty()
                : Optional.of("the agent cannot write to '%s'. Run it as root".formatted(path));
    }

    /** Gives a cgroup idle priority, or the smallest weight before Linux 5.15. */
    static void makeIdle(Path cgroup) throws IOException {
        if (Files.exists(cgroup.resolve(IDLE))) {
            CgroupDirectory.write(cgroup.resolve(IDLE), 1);
        } else if (Files.exists(cgroup.resolve("cpu.shares"))) {
            CgroupDirectory.write(cgroup.resolve("cpu.shares"), 2);
        } else if (Files.exists(cgroup.resolve("cpu.weight"))) {
            CgroupDirectory.write(cgroup.resolve("cpu.weight"), 1);
        } else {
            throw new IOException("cgroup '%s' has no CPU controller".formatted(cgroup));
        }
    }

    /** Sets a unit's weight in systemd too, which would reset the cgroup at its next reload. */
    static void makeIdle(Systemd systemd, String unit) throws IOException {
        Function<String, List<String>> command =
                weight -> List.of("systemctl", "set-property", "--runtime", unit, "CPUWeight=" + weight);
        try {
            systemd.run(command.apply("idle"));
        } catch (IOException olderThan252) {
            systemd.run(command.apply("1"));
        }
    }
}
