package io.moorage.agent.daemon.disk;

import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The number of files, directories and links in a running task's sandbox, without its volumes. */
public record SandboxInodes(ContainerConfig container, long inodes) {
    public static List<SandboxInodes> count(List<ContainerConfig> containers) throws IOException {
        return SandboxUsage.du("--inodes", containers, SandboxInodes::new);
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
