package io.moorage.agent.daemon.disk;

import io.moorage.api.ContainerId;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The number of files, directories and links in a running task's sandbox, without its volumes. */
public record SandboxInodes(ContainerConfig container, long inodes) {
    /** Includes the groups' shared directories and those of Docker. */
    public static List<SandboxInodes> count(List<ContainerConfig> containers, Map<ContainerId, List<Path>> docker)
            throws IOException {
        var others = TaskDirectories.both(TaskDirectories.shared(containers), docker);
        return SandboxUsage.du("--inodes", containers, others, SandboxInodes::new);
    }

    /** Counts only Docker's directories. */
    public static List<SandboxInodes> countOnly(List<ContainerConfig> containers, Map<ContainerId, List<Path>> docker)
            throws IOException {
        var counts = new ArrayList<SandboxInodes>();
        for (var container : containers) {
            var paths = docker.getOrDefault(container.containerId(), List.of()).stream()
                    .map(Path::toString)
                    .toList();
            counts.add(new SandboxInodes(
                    container,
                    SandboxUsage.du("--inodes", paths).values().stream()
                            .mapToLong(Long::longValue)
                            .sum()));
        }
        return counts;
    }

    /** The task with the most files, provided that evicting the tasks with over a tenth of the reserve would restore it. */
    public static Optional<SandboxInodes> toEvict(List<SandboxInodes> counts, DiskSpace space) {
        long countMin = Math.max(space.reserveInodes() / 10, DiskSpace.INODES_PER_LAUNCH);
        var large = counts.stream().filter(count -> count.inodes > countMin).toList();
        return space.missingInodes() <= 0
                        || large.stream().mapToLong(SandboxInodes::inodes).sum() < space.missingInodes()
                ? Optional.empty()
                : large.stream().max(Comparator.comparingLong(SandboxInodes::inodes));
    }
}
