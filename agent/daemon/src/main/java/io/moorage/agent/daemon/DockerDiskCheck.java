package io.moorage.agent.daemon;

import io.moorage.agent.daemon.disk.DiskSpace;
import io.moorage.agent.daemon.disk.HostDisk;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Looks after the disk of Docker's data under {@code --manage-disk}. It removes images before there is pressure. If the disk
 * is not the agent's own, it also relieves pressure, for which sandboxes and their logs are of no use. Used by one thread.
 */
final class DockerDiskCheck {
    static final double USAGE_MAX = 0.8;

    /** A task that restarts or rolls back should find its image. */
    private static final Duration UNUSED_MIN = Duration.ofMinutes(2);

    private final Path workDirectory;
    private final HostDisk host;
    private final DiskWarning warning;
    private long nextEvictionNanos = System.nanoTime();

    DockerDiskCheck(Path workDirectory, HostDisk host, DiskWarning warning) {
        this.workDirectory = workDirectory;
        this.host = host;
        this.warning = warning;
    }

    /** Frees space, and returns the task to evict if that was not enough. */
    Optional<DiskEvictions.Eviction> run(Supplier<List<ContainerConfig>> running) throws IOException {
        host.dockerRoot()
                .ifPresent(root -> DiskRelief.removeUntil(
                        () -> DiskSpace.read(root).usage() <= USAGE_MAX, () -> host.removeImage(root, UNUSED_MIN)));
        var full = host.dockerRootApartFrom(workDirectory)
                .filter(root -> !DiskRelief.removeImagesAndCaches(
                        host, root, () -> DiskSpace.read(root).hasRoomFor(0)));
        // A pull that fills the disk fails, and then frees it again.
        if (host.isPulling()) {
            return Optional.empty();
        }
        warning.dockerDiskChanged(
                full.filter(root -> DiskSpace.read(root).exhausted()).isPresent());
        if (full.isEmpty() || System.nanoTime() - nextEvictionNanos < 0) {
            return Optional.empty();
        }
        var eviction = DiskEvictions.forDockerDisk(running.get(), host.containerBytes(), DiskSpace.read(full.get()));
        if (eviction.isEmpty() && DiskSpace.read(full.get()).missingInodes() > 0) {
            eviction = DiskEvictions.forDockerInodes(
                    running.get(), host.containerDirectories(), DiskSpace.read(full.get()));
        }
        nextEvictionNanos = System.nanoTime()
                + (eviction.isPresent() ? DiskWatch.EVICTION_WAIT : DiskWatch.MEASURE_INTERVAL).toNanos();
        return eviction;
    }
}
