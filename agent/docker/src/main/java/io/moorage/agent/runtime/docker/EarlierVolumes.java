package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.MountType;
import io.moorage.agent.runtime.docker.DataCopy.Directory;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the anonymous volumes of services' containers that an agent of release 0.5 created into kept directories, when such a
 * container ends or gets a successor. Blocks; thread-safe.
 *
 * <p>This reads stored data, and does not expire with {@code PreviousRelease}: a container can run through any number of upgrades.
 */
final class EarlierVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierVolumes.class);
    private static final String SERVICE_VARIABLE = "MARATHON_APP_ID";

    private final DataVolumes volumes;
    private final DataCopies copies;
    private final DataFiles files;
    private final ImageAccess access;

    /** The recovered containers, by their names in the engine. */
    private final Map<String, ContainerConfig> candidates = new ConcurrentHashMap<>();

    EarlierVolumes(DataVolumes volumes, DataCopies copies, DataFiles files, ImageAccess access) {
        this.volumes = volumes;
        this.copies = copies;
        this.files = files;
        this.access = access;
    }

    /** Does not block. */
    void recover(List<ContainerConfig> known) {
        known.stream()
                .filter(container -> !service(container).isEmpty())
                .forEach(container -> candidates.put(CustomNames.reference(volumes.owner(), container), container));
    }

    private static String service(ContainerConfig container) {
        return container.task().command().environment().getOrDefault(SERVICE_VARIABLE, "");
    }

    /** Stands for the key that an earlier task lacks. Only the tasks of a pod are named after their containers. */
    private static String key(ContainerConfig container) {
        boolean ofPod = container.task().command().environment().containsKey("MARATHON_CONTAINER_RESOURCE_CPUS");
        return "earlier/" + (ofPod ? container.task().name() : "");
    }

    /** Gives the owner of a new container the directories of its service's earlier containers. */
    void handTo(DataCopy.Owner owner, ContainerConfig successor) throws IOException, EngineUnavailableException {
        for (var candidate : candidates.entrySet()) {
            if (service(candidate.getValue()).equals(owner.workload())) {
                register(candidate.getKey(), candidate.getValue());
            }
        }
        copies.transfer(new DataCopy.Owner(owner.framework(), owner.role(), owner.workload(), key(successor)), owner);
    }

    /** Returns whether a container has anonymous volumes that must outlive it. If that is unknown, they stay. */
    boolean keep(String name) {
        var container = candidates.get(name);
        try {
            return container != null && register(name, container);
        } catch (IOException | EngineUnavailableException | DockerException e) {
            LOG.warn("Cannot read the volumes of container '{}', so they stay: {}.", name, e.getMessage());
            return true;
        }
    }

    /** Call it when the container has been removed. */
    void forget(String name) {
        candidates.remove(name);
    }

    /** Returns whether the container has such volumes. May be repeated. */
    private synchronized boolean register(String name, ContainerConfig container)
            throws IOException, EngineUnavailableException {
        InspectContainerResponse found;
        try {
            found = volumes.engine()
                    .call(docker -> docker.inspectContainerCmd(name).exec());
        } catch (NotFoundException e) {
            return false;
        }
        if (Objects.requireNonNull(found.getConfig().getLabels()).containsKey(ContainerLabels.KEEPS_DATA)) {
            return false;
        }
        var mounted = new HashMap<String, String>();
        for (var mount : Objects.requireNonNull(found.getMounts())) {
            if (mount.getName() != null && mount.getDestination() != null) {
                mounted.put(mount.getDestination().getPath(), mount.getName());
            }
        }
        var image = volumes.engine().json("/images/%s/json".formatted(found.getImageId()));
        var wanted = KeptDirectory.ofImage(image, found.getHostConfig()).stream()
                .filter(directory -> mounted.containsKey(directory.path()))
                .toList();
        if (wanted.isEmpty() || wanted.stream().anyMatch(one -> copies.has(mounted.getOrDefault(one.path(), "")))) {
            return !wanted.isEmpty();
        }
        var directories = new ArrayList<Directory>();
        var archives = new VolumeArchives(volumes.engine(), volumes.owner(), found.getImageId());
        for (var directory : wanted) {
            var volume = Objects.requireNonNull(mounted.get(directory.path()));
            files.putManifest(volume, directory.readManifest(archives));
            directories.add(new Directory(
                    directory.path(), volume, directory.source(), directory.mountPoints(), DirectoryScan.UNCHANGED));
        }
        var role = access.roleOf(container).orElseThrow(() -> new IOException("the master named no role for the task"));
        copies.addHeld(
                container.containerId().value(),
                new DataCopy.Owner(container.frameworkId().value(), role.value(), service(container), key(container)),
                new DataCopy.Holder(container.task().taskId().value(), "", name, found.getImageId()),
                directories,
                temporary(found.getHostConfig(), mounted));
        files.save(copies);
        return true;
    }

    /** Returns the other anonymous volumes, which the container's removal now leaves too. */
    private static List<Directory> temporary(HostConfig host, Map<String, String> mounted) {
        return Stream.ofNullable(host.getMounts())
                .flatMap(List::stream)
                .filter(mount -> mount.getType() == MountType.VOLUME
                        && Objects.requireNonNullElse(mount.getSource(), "").isEmpty())
                .map(mount -> String.valueOf(mount.getTarget()))
                .flatMap(path -> Stream.ofNullable(mounted.get(path))
                        .map(volume -> new Directory(path, volume, "", List.of(), DirectoryScan.UNCHANGED)))
                .toList();
    }
}
