package io.moorage.agent.daemon.disk;

import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.VolumeLayout;
import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One measurement of what occupies the agent's disks.
 *
 * @param byContainer the sandbox, writable layer and Docker log of each running container
 */
public record DiskUse(SortedMap<String, Long> byKind, Map<ContainerId, Long> byContainer) {
    public static final DiskUse UNMEASURED = new DiskUse(Collections.emptySortedMap(), Map.of());

    /** Visits every file of the sandboxes and volumes. */
    public static DiskUse measure(Path workDirectory, List<Path> sandboxes, AgentImage image, HostDisk host)
            throws IOException {
        var kinds = new TreeMap<String, Long>();
        host.imageBytes().ifPresent(bytes -> kinds.put("images", bytes));
        var docker = host.containerBytes();
        if (kinds.containsKey("images") || !docker.isEmpty()) {
            kinds.put(
                    "layers",
                    docker.values().stream()
                            .mapToLong(HostDisk.ContainerBytes::layer)
                            .sum());
        }
        long all = bytes(Stream.of(workDirectory.resolve("slaves").toString()));
        long logs = Math.min(
                all,
                sandboxes.stream()
                        .flatMap(sandbox -> TaskLog.of(sandbox).stream())
                        .filter(log -> log.file().toFile().length() > 0)
                        .mapToLong(TaskLog::keptBytes)
                        .sum());
        kinds.put(
                "logs",
                logs
                        + docker.values().stream()
                                .mapToLong(HostDisk.ContainerBytes::log)
                                .sum());
        kinds.put("sandboxes", all - logs);
        kinds.put(
                "caches",
                host.caches().stream()
                        .mapToLong(cache -> cache.usedBytes().getAsLong())
                        .sum());
        kinds.put(
                "volumes",
                bytes(image.converted().persistentVolumes().special().stream()
                        .map(volume -> VolumeLayout.path(workDirectory.toString(), volume.kind()))));
        return new DiskUse(
                kinds,
                SandboxUsage.measure(image.runningContainers()).stream()
                        .collect(Collectors.toMap(
                                usage -> usage.container().containerId(),
                                usage -> usage.plus(docker).usedBytes())));
    }

    private static long bytes(Stream<String> directories) throws IOException {
        var existing = directories
                .filter(directory -> Files.exists(Path.of(directory)))
                .toList();
        return SandboxUsage.du("-k", existing).values().stream()
                .mapToLong(kib -> kib << 10)
                .sum();
    }
}
