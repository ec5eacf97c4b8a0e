package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.model.HostConfig;
import io.moorage.agent.runtime.docker.DataCopy.Directory;
import io.moorage.api.ContainerId;
import io.moorage.api.KeptDataRequest;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.containerizer.ContainerConfig;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a task that has a {@link KeptDataRequest} its predecessor's {@linkplain KeptDirectory directories}, in volumes of
 * Docker. It gets the volumes of one that has exited, and a copy from one that still runs. Thread-safe.
 */
public final class KeptData implements AutoCloseable {
    static final String VOLUME_PREFIX = "moorage-data-";

    private static final Logger LOG = LoggerFactory.getLogger(KeptData.class);

    /** Many programs save their data when they stop, so a task waits this long for a predecessor that is stopping. */
    private static final Duration STOP_WAIT_MAX = Duration.ofMinutes(1);

    /** What a container needs before it starts. It has a transfer for each new volume. */
    private record Plan(
            Optional<String> predecessor,
            List<Directory> directories,
            List<DirectoryTransfer> transfers,
            List<KeptDirectory> wanted) {}

    private final DockerEngine engine;
    private final String agent;
    private final ImageAccess access;
    private final DockerDisk disk;
    private final InstantSource clock;
    private final DataFiles files;
    private final DataCopies copies;
    private final DataVolumes volumes;
    private final LeftData left;
    private final EarlierVolumes earlier;
    private final Optional<String> unreadable;
    private final Map<ContainerId, Optional<String>> predecessors = new ConcurrentHashMap<>();
    private final Map<ContainerId, Plan> plans = new ConcurrentHashMap<>();

    KeptData(DockerEngine engine, DockerConfig config, ImageAccess access, DockerDisk disk, InstantSource clock) {
        this.engine = engine;
        this.access = access;
        this.disk = disk;
        this.clock = clock;
        agent = config.owner();
        files = new DataFiles(config.stateDirectory().resolve("kept-data"));
        List<DataCopy> stored = List.of();
        Optional<String> error = Optional.empty();
        try {
            stored = files.load();
        } catch (IOException e) {
            error = Optional.of(String.valueOf(e.getMessage()));
            LOG.error(
                    "Cannot read the list of kept directories: {}. Services that have any cannot start.", error.get());
        }
        unreadable = error;
        copies = new DataCopies(stored, clock.instant());
        volumes = new DataVolumes(engine, agent);
        left = new LeftData(volumes, copies, files, clock);
        earlier = new EarlierVolumes(volumes, copies, files, access);
    }

    public LeftData left() {
        return left;
    }

    EarlierVolumes earlier() {
        return earlier;
    }

    /** Releases the copies of all other containers, and starts the periodic work. Does not block. */
    void recover(List<ContainerConfig> containers) {
        if (unreadable.isEmpty()) {
            earlier.recover(containers);
        }
        var known = containers.stream().map(ContainerConfig::containerId).collect(Collectors.toSet());
        for (var copy : copies.all()) {
            if (copy.stage() == DataCopy.Stage.FILLING || !known.contains(new ContainerId(copy.id()))) {
                copies.release(copy.id(), clock.instant());
            }
        }
        left.start();
    }

    /** Adds the mounts to a container that is about to be created. May be repeated. Blocks. */
    void describe(ContainerConfig container, String name, String image, HostConfig host)
            throws IOException, EngineUnavailableException {
        var request = container.settings().keptData();
        if (request.isEmpty()) {
            return;
        }
        var id = container.containerId();
        if (!plans.containsKey(id)) {
            var inspected = engine.json("/images/%s/json".formatted(image));
            if (inspected.isMissingNode()) {
                // Another launch may pull it before the container is created, which would then lack its mounts.
                engine.call(docker -> docker.inspectImageCmd(image).exec());
                throw new EngineUnavailableException("image '%s' has changed".formatted(image));
            }
            var wanted = KeptDirectory.of(container, inspected, host);
            if (wanted.isEmpty()) {
                return;
            }
            var holder = new DataCopy.Holder(
                    container.task().taskId().value(),
                    request.get().version(),
                    name,
                    inspected.path("Id").asText());
            plans.put(id, plan(id, claim(container, holder, request.get()), holder, wanted));
        }
        var mounts = new ArrayList<>(Objects.requireNonNull(host.getMounts()));
        for (var directory : planOf(id).directories()) {
            mounts.removeIf(mount -> directory.path().equals(mount.getTarget()));
            mounts.add(VolumeArchives.volumeMount(directory.volume(), directory.path()));
        }
        host.withMounts(mounts);
    }

    private Plan planOf(ContainerId id) throws IOException {
        var plan = plans.get(id);
        require(plan != null);
        return Objects.requireNonNull(plan);
    }

    private Optional<DataCopy> claim(ContainerConfig container, DataCopy.Holder holder, KeptDataRequest request)
            throws IOException, EngineUnavailableException {
        if (unreadable.isPresent()) {
            throw new IOException("the list of kept directories cannot be read: " + unreadable.get());
        }
        var id = container.containerId();
        var owner = new DataCopy.Owner(
                container.frameworkId().value(),
                access.roleOf(container)
                        .orElseThrow(() -> new IOException("the master named no role for the task"))
                        .value(),
                request.workload(),
                request.key());
        if (!predecessors.containsKey(id)) {
            earlier.handTo(owner, container);
            // A service leaves the default role, which belongs to no team, when it gets its first volume.
            copies.transfer(
                    new DataCopy.Owner(owner.framework(), Role.DEFAULT.value(), owner.workload(), owner.key()), owner);
            releaseExited(owner);
            predecessors.put(id, copies.claim(id.value(), owner, holder, request));
        }
        var predecessor = predecessors.getOrDefault(id, Optional.empty());
        if (predecessor
                .flatMap(copies::find)
                .filter(copy -> request.awaits(new TaskId(copy.holder().task())))
                .isPresent()) {
            try {
                copies.awaitRelease(predecessor.orElseThrow(), id.value(), STOP_WAIT_MAX);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("the agent is stopping", e);
            }
        }
        return predecessor.flatMap(copies::find);
    }

    /** After a reboot, a replacement can arrive before the runtime has looked at the old containers. */
    private void releaseExited(DataCopy.Owner owner) throws EngineUnavailableException {
        for (var copy : copies.all()) {
            if (copy.owner().equals(owner) && copy.stage() == DataCopy.Stage.HELD) {
                var state = EngineState.ask(engine, copy.holder().name());
                if (state instanceof EngineState.Ended || state instanceof EngineState.Absent) {
                    copies.release(copy.id(), clock.instant());
                }
            }
        }
    }

    private Plan plan(
            ContainerId id, Optional<DataCopy> predecessor, DataCopy.Holder holder, List<KeptDirectory> wanted)
            throws IOException, EngineUnavailableException {
        var archives = new VolumeArchives(engine, agent, holder.image());
        var directories = new ArrayList<Directory>();
        var transfers = new ArrayList<DirectoryTransfer>();
        var created = new ArrayList<String>();
        boolean exited = predecessor.filter(DataCopy::left).isPresent();
        for (var directory : wanted) {
            var previous = previous(predecessor, directory.path(), exited);
            var volume = VOLUME_PREFIX + UUID.randomUUID().toString().replace("-", "");
            if (exited && previous.isPresent() && hasSameInitialFiles(previous.get(), directory, archives)) {
                volume = previous.get().volume();
            } else {
                transfers.add(new DirectoryTransfer(archives, files, directory, volume, previous));
                created.add(volume);
            }
            var mountPoints = Stream.concat(
                    directory.mountPoints().stream(), previous.stream().flatMap(old -> old.mountPoints().stream()));
            directories.add(new Directory(
                    directory.path(),
                    volume,
                    directory.source(),
                    mountPoints.distinct().toList(),
                    DirectoryScan.UNCHANGED));
        }
        require(copies.plan(id.value(), directories));
        files.save(copies);
        for (var volume : created) {
            volumes.create(volume);
        }
        return new Plan(predecessor.map(DataCopy::id), directories, transfers, wanted);
    }

    private Optional<Directory> previous(Optional<DataCopy> predecessor, String path, boolean exited)
            throws EngineUnavailableException {
        var found = predecessor.stream()
                .flatMap(copy -> copy.directories().stream())
                .filter(directory -> directory.path().equals(path))
                .findAny();
        if (found.isEmpty() || !volumes.exists(found.get().volume())) {
            return Optional.empty();
        }
        // A container whose start timed out counts as failed, but may run until it is removed.
        if (exited && volumes.isMountedByRunningContainer(found.get().volume())) {
            throw new EngineUnavailableException("another container still uses volume '%s'"
                    .formatted(found.get().volume()));
        }
        return found;
    }

    private boolean hasSameInitialFiles(Directory previous, KeptDirectory wanted, VolumeArchives archives)
            throws IOException, EngineUnavailableException {
        return previous.source().equals(wanted.source())
                || (wanted.upload().isEmpty()
                        && wanted.readManifest(archives).equals(files.manifest(previous.volume())));
    }

    /** Fills the volumes of a container that has been created, once its uploads are in place. May be repeated. Blocks. */
    void fill(ContainerConfig container) throws IOException, EngineUnavailableException {
        var id = container.containerId();
        if (!plans.containsKey(id)) {
            return;
        }
        var plan = planOf(id);
        if (copies.find(id.value())
                .filter(copy -> copy.stage() == DataCopy.Stage.FILLING)
                .isPresent()) {
            var running = plan.predecessor()
                    .flatMap(copies::find)
                    .filter(DataCopy::live)
                    .map(copy -> copy.holder().name());
            Map<String, String> copied;
            try {
                copied = new DataHandover(engine, running, disk.findRoot()).run(plan.transfers());
            } catch (EngineUnavailableException e) {
                // A second attempt would add to a partial copy. The next task gets new volumes.
                throw new IOException("the Docker engine stopped responding: " + e.getMessage(), e);
            } finally {
                running.ifPresent(left::resumeSoon);
            }
            require(copies.hold(id.value(), plan.predecessor(), copied));
        }
        files.save(copies);
        for (var directory : plan.wanted()) {
            if (directory.upload().isPresent()) {
                TemporaryMounts.empty(directory.upload().get());
            }
        }
    }

    /** Returns the paths of a container's kept directories, by their volumes. Does not block. */
    SortedMap<String, String> directoriesOf(ContainerId id) {
        var paths = new TreeMap<String, String>();
        copies.find(id.value())
                .ifPresent(copy ->
                        copy.directories().forEach(directory -> paths.put(directory.volume(), directory.path())));
        return paths;
    }

    private static void require(boolean stillWanted) throws IOException {
        if (!stillWanted) {
            throw new IOException("the task was killed");
        }
    }

    /** Notes that a container has exited or will not start. Does not block. */
    void release(ContainerId id) {
        predecessors.remove(id);
        plans.remove(id);
        copies.release(id.value(), clock.instant());
    }

    @Override
    public void close() {
        left.close();
    }
}
