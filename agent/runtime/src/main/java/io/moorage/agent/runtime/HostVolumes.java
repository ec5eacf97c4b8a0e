package io.moorage.agent.runtime;

import io.moorage.api.ContainerInfo;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Mount;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The host volumes of a task and its persistent volumes that are outside the sandbox or read-only, as mounts. */
public final class HostVolumes {
    private HostVolumes() {}

    /**
     * Resolves the volumes without reading the disk. A relative host path is in the sandbox, as in Mesos.
     *
     * @throws IllegalArgumentException with the cause, if a volume is invalid
     */
    public static List<Mount> of(ContainerConfig config) {
        if (config.task().container().isEmpty() && config.volumes().isEmpty()) {
            return List.of();
        }
        var declared = config.task().container().stream()
                .flatMap(info -> info.volumes().stream())
                .filter(volume -> volume.temporary().isEmpty() || !config.hasImage())
                .map(volume -> new Mount(
                        persistent(config, volume)
                                .orElseGet(() -> source(Path.of(config.sandbox()), volume))
                                .toString(),
                        volume.containerPath(),
                        volume.readOnly()));
        var absolute = config.volumes().stream()
                .filter(volume -> volume.containerPath().startsWith("/") || config.isReadOnly(volume))
                .map(volume -> new Mount(volume.hostPath(), volume.containerPath(), config.isReadOnly(volume)));
        return Stream.concat(declared, absolute).toList();
    }

    /**
     * Returns the directory of the persistent volume that a host path names. The launch policy allows such a mount
     * without a grant, so it must not be resolved in the sandbox, where the task could have put a link.
     */
    public static Optional<Path> persistent(ContainerConfig config, ContainerInfo.Volume volume) {
        return config.volumes().stream()
                .filter(own -> volume.mountsPersistent(own.containerPath()))
                .map(own -> Path.of(own.hostPath()))
                .findFirst();
    }

    /** Returns the absolute host path of a volume. */
    public static Path source(Path sandbox, ContainerInfo.Volume volume) {
        if (volume.temporary().isPresent()) {
            throw new IllegalArgumentException("the volume at '%s' needs an image".formatted(volume.containerPath()));
        }
        if (volume.hostPath().isEmpty()) {
            throw new IllegalArgumentException("the volume at '%s' has no host path".formatted(volume.containerPath()));
        }
        var source = sandbox.resolve(volume.hostPath()).normalize();
        if (!Path.of(volume.hostPath()).isAbsolute() && !source.startsWith(sandbox)) {
            throw new IllegalArgumentException("volume '%s' points outside the sandbox".formatted(volume.hostPath()));
        }
        return source;
    }

    /** Returns the path, or throws {@link IllegalArgumentException} if it does not exist. */
    public static Path existing(Path source) {
        if (!Files.exists(source)) {
            throw new IllegalArgumentException(
                    "volume '%s' does not exist on this host; create the directory first".formatted(source));
        }
        return source;
    }

    /** Returns whether a volume may get the container's user as its owner. Others may share a named volume that has data. */
    public static boolean mayChangeOwner(ContainerConfig config, ContainerConfig.MountedVolume volume)
            throws IOException {
        if (config.namedMount(volume).isEmpty()) {
            return true;
        }
        return TaskFile.isEmptyDirectory(Path.of(volume.hostPath())) && !config.isReadOnly(volume);
    }

    /** Returns the task with more volumes, which the agent provides. */
    public static TaskInfo added(TaskInfo task, List<ContainerInfo.Volume> added) {
        var info = task.container().orElseGet(() -> ContainerInfo.process(List.of(), List.of(), List.of()));
        return task.toBuilder()
                .container(Optional.of(info.withVolumes(
                        Stream.concat(info.volumes().stream(), added.stream()).toList())))
                .build();
    }
}
