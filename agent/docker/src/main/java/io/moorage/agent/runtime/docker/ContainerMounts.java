package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import io.moorage.agent.runtime.HostVolumes;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.api.ContainerInfo.Volume;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.Preparation.Isolation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The folders of the host that a container sees: its sandbox, as in Mesos, and its volumes. */
final class ContainerMounts {
    static final String SANDBOX = Sandbox.IN_IMAGE;

    private ContainerMounts() {}

    /**
     * What to mount, persistent volumes last. A relative path of the host, or in the container, is one in the sandbox, as in Mesos; on the host's side it is made.
     *
     * @throws IllegalArgumentException with the reason, if a volume makes no sense
     */
    static List<Mount> of(ContainerConfig config, List<Volume> volumes, Isolation isolation) throws IOException {
        var sandbox = Path.of(config.sandbox());
        var mounts = new ArrayList<Mount>();
        mounts.add(bind(sandbox, SANDBOX, false));
        for (var volume : volumes) {
            if (volume.temporary().isEmpty()) {
                mounts.add(bind(source(config, volume), target(volume.containerPath()), volume.readOnly()));
            }
        }
        for (var volume : config.volumes()) {
            mounts.add(bind(
                    HostVolumes.existing(Path.of(volume.hostPath())),
                    target(volume.containerPath()),
                    config.isReadOnly(volume)));
        }
        for (var mount : isolation.mounts()) {
            mounts.add(bind(Path.of(mount.hostPath()), target(mount.containerPath()), mount.readOnly()));
        }
        return mounts;
    }

    static Mount bind(Path source, String target, boolean readOnly) {
        return new Mount()
                .withType(MountType.BIND)
                .withSource(source.toString())
                .withTarget(target)
                .withReadOnly(readOnly);
    }

    private static Path source(ContainerConfig config, Volume volume) throws IOException {
        var whole = HostVolumes.persistent(config, volume);
        if (whole.isPresent()) {
            return HostVolumes.existing(whole.get());
        }
        var sandbox = Path.of(config.sandbox());
        var source = HostVolumes.source(sandbox, volume);
        for (var persistent : config.volumes()) {
            var mountPoint = sandbox.resolve(persistent.containerPath()).normalize();
            if (mountPoint.startsWith(sandbox) && source.startsWith(mountPoint)) {
                if (config.namedMount(persistent).isPresent()) {
                    // Another task could replace the directory with a link before the engine mounts it.
                    throw new IllegalArgumentException(
                            "'%s' is inside a named volume; mount the whole volume".formatted(volume.hostPath()));
                }
                return inVolume(HostVolumes.existing(Path.of(persistent.hostPath())), mountPoint.relativize(source));
            }
        }
        return Path.of(volume.hostPath()).isAbsolute() ? HostVolumes.existing(source) : Files.createDirectories(source);
    }

    /** Creates a directory in a persistent volume. Links are rejected, because an earlier task could have made them. */
    private static Path inVolume(Path volume, Path relative) throws IOException {
        var path = volume.toRealPath();
        for (var name : relative) {
            path = path.resolve(name);
            if (Files.isSymbolicLink(path)) {
                throw new IllegalArgumentException("'%s' in a persistent volume is a link".formatted(relative));
            }
        }
        return Files.createDirectories(path);
    }

    static String target(String containerPath) {
        return Path.of(SANDBOX).resolve(containerPath).normalize().toString();
    }
}
