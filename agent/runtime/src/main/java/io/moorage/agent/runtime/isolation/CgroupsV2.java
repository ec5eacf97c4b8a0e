package io.moorage.agent.runtime.isolation;

import static io.moorage.agent.runtime.isolation.CgroupDirectory.set;

import io.moorage.api.ContainerId;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Version 2: one hierarchy for all controllers (kernel documentation, admin-guide/cgroup-v2). */
final class CgroupsV2 implements Cgroups {
    /** Sets up the directory for new containers again. Systemd removes it when its unit stops. */
    interface Repair {
        void run() throws IOException;
    }

    private final Repair repair;
    private final List<CgroupDirectory> directories;
    private final Set<String> missing;
    private final Optional<IdleParent> idle;

    /**
     * Opens existing directories.
     *
     * @param bases the directory for new containers, followed by those of previous runs
     * @param controllers the controllers that new containers can use
     */
    CgroupsV2(List<Path> bases, Set<String> controllers, Optional<IdleParent> idle, Repair repair) {
        this.idle = idle;
        this.repair = repair;
        directories = bases.stream().map(CgroupDirectory::new).toList();
        missing = new TreeSet<>(CgroupsV1.CONTROLLERS);
        missing.removeAll(controllers);
    }

    @Override
    public Set<String> missing() {
        return missing;
    }

    @Override
    public Optional<Path> base(String controller) {
        return Optional.of(directories.getFirst().base()).filter(base -> !missing.contains(controller));
    }

    @Override
    public Optional<IdleParent> idle() {
        return idle;
    }

    @Override
    public boolean reachedMemoryLimit(ContainerId containerId) {
        return CgroupDirectory.number(directory(containerId).of(containerId).resolve("memory.events"), "oom") > 0;
    }

    @Override
    public void create(ContainerId containerId, Limits limits) throws IOException {
        grow(containerId, limits);
        if (limits.memBytes().isPresent()) {
            // Out of memory, the container ends as a whole: a half-dead one helps nobody.
            set(directory(containerId).of(containerId).resolve("memory.oom.group"), OptionalLong.of(1));
        }
    }

    @Override
    public void killSingleProcesses(ContainerId containerId) throws IOException {
        set(directory(containerId).of(containerId).resolve("memory.oom.group"), OptionalLong.of(0));
    }

    @Override
    public Mount memoryView(ContainerId containerId) {
        return new Mount(directory(containerId).of(containerId).toString(), "/sys/fs/cgroup", true);
    }

    @Override
    public void grow(ContainerId containerId, Limits limits) throws IOException {
        requireBase();
        Path cgroup = directory(containerId).of(containerId);
        Files.createDirectories(cgroup);
        set(cgroup.resolve("memory.max"), limits.memBytes());
        if (limits.memBytes().isPresent()) {
            set(cgroup.resolve("memory.swap.max"), OptionalLong.of(0));
        }
        if (limits.cpuShares().isPresent()) {
            set(
                    cgroup.resolve("cpu.weight"),
                    OptionalLong.of(weight(limits.cpuShares().getAsLong())));
        }
        set(cgroup.resolve("cpu.max"), Cgroups.quotaMicros(limits));
        set(cgroup.resolve("pids.max"), limits.pidsMax());
    }

    @Override
    public synchronized void requireBase() throws IOException {
        var base = directories.getFirst().base();
        if (!Files.isDirectory(base)) {
            repair.run();
            if (!Files.isDirectory(base)) {
                throw new IOException("'%s' was removed; restart the agent".formatted(base));
            }
        }
    }

    /** Converts shares to a weight of 100 per CPU, as Mesos does, within the kernel's range. */
    static long weight(long shares) {
        return Math.clamp(Math.round(shares * 100.0 / 1024), 1L, 10_000L);
    }

    /** Returns the weight of all tasks together: that of one task with every CPU. */
    static long weightOfHost() {
        return weight(1024L * Runtime.getRuntime().availableProcessors());
    }

    @Override
    public boolean isEmpty(ContainerId containerId) {
        return CgroupDirectory.startsWith(
                directory(containerId).of(containerId).resolve("cgroup.events"), "populated 0\n");
    }

    @Override
    public List<Path> entrances(ContainerId containerId) {
        return List.of(directory(containerId).of(containerId).resolve("cgroup.procs"));
    }

    @Override
    public Killing killing(ContainerId containerId) {
        return () -> {
            try {
                Path kill = directory(containerId).of(containerId).resolve("cgroup.kill");
                var processes = directory(containerId).processes(containerId);
                if (!processes.isEmpty() && Files.exists(kill)) {
                    CgroupDirectory.write(kill, 1);
                } else {
                    processes.forEach(ProcessHandle::destroyForcibly);
                }
                return processes.isEmpty();
            } catch (IOException e) {
                return false;
            }
        };
    }

    @Override
    public List<ProcessHandle> processes(ContainerId containerId) throws IOException {
        return directory(containerId).processes(containerId);
    }

    @Override
    public long outOfMemoryKills(ContainerId containerId) {
        return CgroupDirectory.number(directory(containerId).of(containerId).resolve("memory.events"), "oom_kill");
    }

    @Override
    public void remove(ContainerId containerId) throws IOException {
        directory(containerId).remove(containerId);
    }

    @Override
    public Set<ContainerId> containers() throws IOException {
        var found = new HashSet<ContainerId>();
        for (var directory : directories) {
            found.addAll(directory.containers());
        }
        for (var directory : idle.map(IdleParent::existing).orElse(List.of())) {
            found.addAll(directory.containers());
        }
        return found;
    }

    /** Stops at the first base in use. */
    @Override
    public void removeIfEmpty() {
        if (!idle.map(IdleParent::removeIfEmpty).orElse(true)) {
            return;
        }
        for (var directory : directories) {
            if (!removeIfEmpty(directory.base())) {
                return;
            }
        }
    }

    /** Removes a base without containers, and its scope. Returns whether the base is gone. */
    static boolean removeIfEmpty(Path base) {
        try {
            Files.deleteIfExists(IdleParent.beside(base));
            Files.deleteIfExists(base);
            CgroupSubtree.releaseScope(base);
            return true;
        } catch (IOException inUseOrGone) {
            return !Files.exists(base);
        }
    }

    private CgroupDirectory directory(ContainerId containerId) {
        return directories.stream()
                .skip(1)
                .filter(earlier -> Files.isDirectory(earlier.of(containerId)))
                .findFirst()
                .or(() -> idle.flatMap(present -> present.find(containerId)))
                .orElse(directories.getFirst());
    }
}
