package io.moorage.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Starves one process with a cgroup of its own, which costs the rest of the machine nothing. Needs root. */
final class CpuQuota implements AutoCloseable {
    private static final int PERIOD_MICROS = 100_000;

    private final Path group;

    /** Takes the mount point of the cgroups, of version 1 or 2. */
    CpuQuota(Path cgroups, long pid, double cores) throws IOException {
        boolean v1 = Files.isDirectory(cgroups.resolve("cpu"));
        group = Files.createDirectory((v1 ? cgroups.resolve("cpu") : cgroups).resolve("moorage-test-quota-" + pid));
        long quota = (long) (cores * PERIOD_MICROS);
        Files.writeString(group.resolve(v1 ? "cpu.cfs_quota_us" : "cpu.max"), Long.toString(quota));
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
    }

    @Override
    public void close() throws IOException {
        for (var pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
            Files.writeString(group.resolveSibling("cgroup.procs"), pid);
        }
        Files.delete(group);
    }
}
