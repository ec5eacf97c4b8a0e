package io.moorage.agent.daemon.disk;

import io.moorage.agent.engine.VolumeLayout;
import io.moorage.api.Resources;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The space that a persistent volume occupies. Only a disk quota enforces its size while the disk has room. */
public record VolumeUsage(String path, long usedBytes, long sizeBytes) {
    private static final long MB = 1 << 20;

    /** Returns the volume on the work directory's file system that exceeds its size the most, by more than the minimum. */
    public static Optional<VolumeUsage> furthestOver(
            Path workDirectory, Resources converted, Map<Path, Long> namedSizes, long excessMin) throws IOException {
        return measure(workDirectory, converted, namedSizes).stream()
                .filter(usage -> usage.excessBytes() > excessMin)
                .max(Comparator.comparingLong(VolumeUsage::excessBytes));
    }

    /** Measures the volumes on the work directory's file system. */
    public static List<VolumeUsage> measure(Path workDirectory, Resources converted, Map<Path, Long> namedSizes)
            throws IOException {
        var device = Files.getAttribute(workDirectory, "unix:dev");
        var sizes = new HashMap<String, Long>();
        for (var volume : converted.persistentVolumes().special()) {
            var path = Path.of(VolumeLayout.path(workDirectory.toString(), volume.kind()));
            if (Files.exists(path) && device.equals(Files.getAttribute(path, "unix:dev"))) {
                sizes.put(
                        path.toString(),
                        Math.round(Resources.NONE.with(volume).flattened().units(Resources.DISK) * MB));
            }
        }
        for (var named : namedSizes.entrySet()) {
            if (named.getKey().startsWith(workDirectory.toAbsolutePath())) {
                sizes.put(named.getKey().toString(), named.getValue());
            }
        }
        return SandboxUsage.du("-k", List.copyOf(sizes.keySet())).entrySet().stream()
                .map(used ->
                        new VolumeUsage(used.getKey(), used.getValue() << 10, sizes.getOrDefault(used.getKey(), 0L)))
                .toList();
    }

    /** Returns what a directory occupies; 0 if it does not exist. */
    public static long bytes(Path directory) throws IOException {
        return SandboxUsage.du("-k", List.of(directory.toString())).getOrDefault(directory.toString(), 0L) << 10;
    }

    public long excessBytes() {
        return usedBytes - sizeBytes;
    }

    public boolean isUsedBy(ContainerConfig container) {
        return container.volumes().stream()
                        .anyMatch(volume -> Path.of(volume.hostPath()).equals(Path.of(path)))
                || container.task().volumes().stream()
                        .filter(mount -> !mount.readOnly())
                        .flatMap(mount -> mount.binding().stream())
                        .anyMatch(binding -> path.contains("/named-volumes/" + binding.volumeId()));
    }

    public String describe() {
        return "volume '%s' holds %d MiB but has a size of %d MiB"
                .formatted(path, Math.ceilDiv(usedBytes, MB), sizeBytes / MB);
    }
}
