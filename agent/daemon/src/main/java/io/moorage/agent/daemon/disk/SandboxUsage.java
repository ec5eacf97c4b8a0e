package io.moorage.agent.daemon.disk;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.UploadDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The disk space that a running task's sandbox occupies, without its volumes. */
public record SandboxUsage(ContainerConfig container, long usedBytes) {
    private static final int SANDBOXES_PER_COMMAND = 100;
    private static final long MB = 1 << 20;

    /** Measures the tasks, which must include whole groups, with their shared directories. */
    public static List<SandboxUsage> measure(List<ContainerConfig> containers) throws IOException {
        return measure(containers, TaskDirectories.shared(containers));
    }

    /** Runs {@code du}, as Mesos does: the JDK reports file sizes, which include holes, but not allocated blocks. */
    public static List<SandboxUsage> measure(List<ContainerConfig> containers, Map<ContainerId, List<Path>> others)
            throws IOException {
        return du("-k", containers, others, (container, kib) -> new SandboxUsage(container, kib << 10));
    }

    /** Returns the total of each sandbox and its task's other directories, in the unit that an option of {@code du} selects. */
    static <T> List<T> du(
            String unit,
            List<ContainerConfig> containers,
            Map<ContainerId, List<Path>> others,
            BiFunction<ContainerConfig, Long, T> result)
            throws IOException {
        Function<ContainerConfig, Stream<String>> directories = container -> Stream.concat(
                Stream.of(container.sandbox(), uploads(container)),
                others.getOrDefault(container.containerId(), List.of()).stream().map(Path::toString));
        var totals = du(
                unit,
                containers.stream()
                        .flatMap(directories)
                        .filter(path -> Files.exists(Path.of(path)))
                        .toList());
        return containers.stream()
                .filter(container -> totals.containsKey(container.sandbox()))
                .map(container -> result.apply(
                        container,
                        directories
                                .apply(container)
                                .mapToLong(path -> totals.getOrDefault(path, 0L))
                                .sum()))
                .toList();
    }

    private static String uploads(ContainerConfig container) {
        return UploadDirectory.of(Path.of(container.sandbox())).toString();
    }

    /** Returns the total of each directory that exists. */
    static Map<String, Long> du(String unit, List<String> directories) throws IOException {
        var totals = new HashMap<String, Long>();
        for (int from = 0; from < directories.size(); from += SANDBOXES_PER_COMMAND) {
            var part = directories.subList(from, Math.min(directories.size(), from + SANDBOXES_PER_COMMAND));
            var command = new ArrayList<>(List.of("du", "-sx", unit));
            command.addAll(part);
            // Files vanish while du runs, so its errors and exit code are ignored.
            var du = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (var output = du.inputReader(StandardCharsets.UTF_8)) {
                for (var line = output.readLine(); line != null; line = output.readLine()) {
                    int tab = line.indexOf('\t');
                    if (part.contains(line.substring(tab + 1))) {
                        totals.put(line.substring(tab + 1), Long.parseLong(line, 0, tab, 10));
                    }
                }
            }
        }
        return totals;
    }

    /** The task furthest over its request, provided that evicting the tasks that are at least excessMin over would free enough. */
    public static Optional<SandboxUsage> toEvict(List<SandboxUsage> usages, long neededBytes, long excessMin) {
        var over =
                usages.stream().filter(usage -> usage.excessBytes() > excessMin).toList();
        return neededBytes <= 0
                        || over.stream().mapToLong(SandboxUsage::usedBytes).sum() < neededBytes
                ? Optional.empty()
                : over.stream().max(Comparator.comparingLong(SandboxUsage::excessBytes));
    }

    /** The task's {@code disk} resource, without its persistent volumes. */
    public static long requestedBytes(ContainerConfig container) {
        var all = container.task().resources();
        return Math.round(all.minus(all.persistentVolumes()).flattened().units(Resources.DISK) * MB);
    }

    /** Adds what Docker holds for the container. */
    public SandboxUsage plus(Map<ContainerId, HostDisk.ContainerBytes> docker) {
        return new SandboxUsage(
                container,
                usedBytes
                        + docker.getOrDefault(container.containerId(), HostDisk.ContainerBytes.NONE)
                                .total());
    }

    public long excessBytes() {
        return usedBytes - requestedBytes(container);
    }

    public String describe() {
        return "task '%s' uses %d MiB of disk but requested %d MiB"
                .formatted(
                        container.task().taskId().value(), Math.ceilDiv(usedBytes, MB), requestedBytes(container) / MB);
    }
}
