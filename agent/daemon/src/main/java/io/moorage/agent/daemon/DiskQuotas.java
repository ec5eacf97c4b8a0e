package io.moorage.agent.daemon;

import io.moorage.agent.daemon.DiskEvictions.Eviction;
import io.moorage.agent.daemon.disk.HostDisk;
import io.moorage.agent.daemon.disk.SandboxUsage;
import io.moorage.agent.daemon.disk.TaskDirectories;
import io.moorage.agent.daemon.disk.VolumeUsage;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the tasks that exceed their disk quota. Only sandboxes count unless the disk is managed. Used by one thread. */
final class DiskQuotas {
    private final HostDisk host;
    private final boolean managed;
    private final Set<String> earlier;
    private Map<String, Long> volumeBytes = Map.of();

    private DiskQuotas(HostDisk host, boolean managed, Set<String> earlier) {
        this.host = host;
        this.managed = managed;
        this.earlier = earlier;
    }

    /**
     * Returns the quotas of a starting agent. Only the sandboxes count for the containers that it had when more first counted, so
     * neither an upgrade nor a new flag kills a task. The file lists those, and exists while more counts.
     */
    static DiskQuotas open(HostDisk host, boolean managed, Path file, List<ContainerConfig> live) throws IOException {
        if (!managed) {
            Files.deleteIfExists(file);
            return new DiskQuotas(host, false, Set.of());
        }
        if (!Files.exists(file)) {
            var next = Files.write(
                    file.resolveSibling(file.getFileName() + ".new"),
                    live.stream()
                            .map(container -> container.containerId().value())
                            .toList());
            DiskFiles.replaceWith(next, file);
        }
        return new DiskQuotas(host, true, Set.copyOf(Files.readAllLines(file)));
    }

    private boolean countsMore(ContainerConfig container) {
        return managed && !earlier.contains(container.containerId().value());
    }

    /** Measures those of the running tasks that have a quota. As in Mesos, a task without a disk resource has none. */
    List<SandboxUsage> measure(List<ContainerConfig> running) throws IOException {
        var limited = running.stream()
                .filter(container -> SandboxUsage.requestedBytes(container) > 0)
                .toList();
        var byAccount = limited.stream().collect(Collectors.partitioningBy(this::countsMore));
        var usages = new ArrayList<>(SandboxUsage.measure(byAccount.getOrDefault(false, List.of()), Map.of()));
        var whole = byAccount.getOrDefault(true, List.of());
        if (whole.isEmpty()) {
            return usages;
        }
        // Docker's log is a copy of the sandbox's.
        Map<ContainerId, HostDisk.ContainerBytes> layers = host.containerBytes().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> new HostDisk.ContainerBytes(entry.getValue().layer(), 0)));
        SandboxUsage.measure(whole, TaskDirectories.shared(running)).forEach(usage -> usages.add(usage.plus(layers)));
        return usages;
    }

    /** Returns the writers of the volumes that have grown beyond their size since the last call. A task can still clean one up. */
    List<Eviction> forVolumes(List<VolumeUsage> volumes, List<ContainerConfig> running) {
        var evictions = new ArrayList<Eviction>();
        for (var volume : volumes) {
            if (volume.excessBytes() > 0
                    && volume.usedBytes() > volumeBytes.getOrDefault(volume.path(), volume.usedBytes())) {
                var message = "Disk limit exceeded: %s. Enlarge the volume or delete files from it."
                        .formatted(volume.describe());
                running.stream()
                        .filter(user -> volume.isUsedBy(user) && countsMore(user))
                        .forEach(user -> evictions.add(new Eviction(user, message)));
            }
        }
        volumeBytes = volumes.stream().collect(Collectors.toMap(VolumeUsage::path, VolumeUsage::usedBytes));
        return evictions;
    }
}
