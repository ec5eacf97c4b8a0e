package io.moorage.agent.daemon;

import io.moorage.agent.daemon.DiskEvictions.Eviction;
import io.moorage.agent.daemon.disk.HostDisk;
import io.moorage.agent.daemon.disk.SandboxUsage;
import io.moorage.agent.daemon.disk.TaskDirectories;
import io.moorage.agent.daemon.disk.VolumeUsage;
import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the tasks that exceed their disk quota. Only sandboxes count unless the disk is managed. Used by one thread. */
final class DiskQuotas {
    private final HostDisk host;
    private final boolean managed;
    private Map<String, Long> volumeBytes = Map.of();

    DiskQuotas(HostDisk host, boolean managed) {
        this.host = host;
        this.managed = managed;
    }

    /** Measures those of the running tasks that have a quota. As in Mesos, a task without a disk resource has none. */
    List<SandboxUsage> measure(List<ContainerConfig> running) throws IOException {
        var limited = running.stream()
                .filter(container -> SandboxUsage.requestedBytes(container) > 0)
                .toList();
        if (!managed || limited.isEmpty()) {
            return SandboxUsage.measure(limited, Map.of());
        }
        // Docker's log is a copy of the sandbox's.
        Map<ContainerId, HostDisk.ContainerBytes> layers = host.containerBytes().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> new HostDisk.ContainerBytes(entry.getValue().layer(), 0)));
        return SandboxUsage.measure(limited, TaskDirectories.shared(running)).stream()
                .map(usage -> usage.plus(layers))
                .toList();
    }

    /** Returns the writers of the volumes that have grown beyond their size since the last call. A task can still clean one up. */
    List<Eviction> forVolumes(List<VolumeUsage> volumes, List<ContainerConfig> running) {
        var evictions = new ArrayList<Eviction>();
        for (var volume : volumes) {
            if (volume.excessBytes() > 0
                    && volume.usedBytes() > volumeBytes.getOrDefault(volume.path(), volume.usedBytes())) {
                var message = "Disk limit exceeded: %s. Enlarge the volume or delete files from it."
                        .formatted(volume.describe());
                running.stream().filter(volume::isUsedBy).forEach(user -> evictions.add(new Eviction(user, message)));
            }
        }
        volumeBytes = volumes.stream().collect(Collectors.toMap(VolumeUsage::path, VolumeUsage::usedBytes));
        return evictions;
    }
}
