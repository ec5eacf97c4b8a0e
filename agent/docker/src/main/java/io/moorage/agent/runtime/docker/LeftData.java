package io.moorage.agent.runtime.docker;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Container;
import io.moorage.agent.runtime.docker.DataCopy.Directory;
import io.moorage.agent.runtime.docker.DataCopy.Stage;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kept directories that no task uses. One with nothing of its own is deleted at once. The others are reported, and deleted
 * after a day. Thread-safe.
 */
public final class LeftData {
    private static final Logger LOG = LoggerFactory.getLogger(LeftData.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** The time in which a restart usually takes a directory again, so that it need not be read. */
    static final Duration RESTART_TIME = Duration.ofSeconds(10);

    /**
     * A directory with data that no task has.
     *
     * @param volume Docker's volume
     * @param superseded whether another task has continued without this data, so that no task will get it
     */
    public record Entry(
            FrameworkId framework,
            Role role,
            String workload,
            String path,
            String volume,
            Instant until,
            boolean superseded) {}

    private final DataVolumes volumes;
    private final DataCopies copies;
    private final DataFiles files;
    private final InstantSource clock;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("docker-kept-data").factory());

    /** The containers that a copy may have left paused. */
    private final Set<String> paused = ConcurrentHashMap.newKeySet();

    /** Whether the agent's previous run may have left containers that read a volume. */
    private boolean oldReaders;

    private final Instant startedAt = Instant.now();

    LeftData(DataVolumes volumes, DataCopies copies, DataFiles files, InstantSource clock) {
        this.volumes = volumes;
        this.copies = copies;
        this.files = files;
        this.clock = clock;
        oldReaders = !copies.all().isEmpty();
        copies.all().stream()
                .filter(copy -> copy.stage() == Stage.HELD && copies.isClaimed(copy))
                .forEach(copy -> paused.add(copy.holder().name()));
    }

    /** Returns the newest first. Does not block. */
    public List<Entry> entries() {
        return copies.all().stream()
                .filter(copy -> copy.left() && copy.checked())
                .sorted(Comparator.comparingLong(DataCopy::untilMillis).reversed())
                .flatMap(copy -> copy.directories().stream()
                        .map(directory -> new Entry(
                                new FrameworkId(copy.owner().framework()),
                                new Role(copy.owner().role()),
                                copy.owner().workload(),
                                directory.path(),
                                directory.volume(),
                                Instant.ofEpochMilli(copy.untilMillis()),
                                copy.stage() == Stage.SUPERSEDED)))
                .toList();
    }

    void start() {
        var unused = thread.scheduleWithFixedDelay(this::sweep, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Repeats the request to resume a container until the engine has received it. */
    void resumeSoon(String name) {
        paused.add(name);
    }

    private void sweep() {
        try {
            files.save(copies);
            for (var copy : copies.all()) {
                var name = copy.holder().name();
                if (!copies.isClaimed(copy)
                        && paused.remove(name)
                        && copy.live()
                        && !DataHandover.resume(volumes.engine(), name)) {
                    paused.add(name);
                }
            }
            if (oldReaders) {
                removeOldReaders();
            }
            sweepCopies();
        } catch (IOException | EngineUnavailableException | DockerException e) {
            LOG.debug("Cannot check the kept directories: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("Internal error while checking the kept directories. This is a bug.", e);
        }
    }

    private void removeOldReaders() throws EngineUnavailableException {
        List<Container> readers = volumes.engine()
                .call(docker -> docker.listContainersCmd()
                        .withShowAll(true)
                        .withLabelFilter(Map.of(VolumeArchives.LABEL, volumes.owner()))
                        .exec());
        for (var reader : readers) {
            if (reader.getCreated() < startedAt.getEpochSecond()) {
                archives(reader.getImageId()).remove(reader.getId());
            }
        }
        oldReaders = false;
    }

    private void sweepCopies() throws IOException, EngineUnavailableException {
        var unused = copies.all().stream()
                .filter(copy -> copy.left() && !copies.isClaimed(copy))
                .toList();
        var existing = unused.isEmpty() ? List.<String>of() : volumes.all();
        long now = clock.millis();
        for (var copy : unused) {
            long releasedAt = copy.untilMillis() - DataCopies.RETENTION.toMillis();
            if (copy.stage() == Stage.IDLE && Math.abs(now - releasedAt) < RESTART_TIME.toMillis()) {
                continue;
            }
            var kept = new ArrayList<Directory>();
            for (var directory : copy.directories()) {
                if (now < copy.untilMillis()
                        && (existing.contains(directory.volume()) || volumes.exists(directory.volume()))
                        && (copy.checked() || hasOwnData(copy, directory))) {
                    kept.add(directory);
                }
            }
            copies.retain(copy, kept);
        }
        // Saved first, so that no stored copy names a removed volume.
        files.save(copies);
        for (var copy : copies.all()) {
            if (copy.stage() == Stage.DISCARDED) {
                remove(copy);
            }
        }
    }

    private boolean hasOwnData(DataCopy copy, Directory directory) throws EngineUnavailableException {
        try {
            var initial = files.manifest(directory.volume()).files();
            var changes = new DirectoryScan(initial, initial, directory.mountPoints())
                    .read(archives(copy.holder().image()), directory.volume())
                    .changes();
            return !changes.equals(DirectoryScan.UNCHANGED)
                    && !(copy.stage() == Stage.SUPERSEDED && changes.equals(directory.shared()));
        } catch (IOException | DockerException e) {
            LOG.info("Cannot read volume '{}', so it is kept: {}", directory.volume(), e.getMessage());
            return true;
        }
    }

    private VolumeArchives archives(String image) {
        return new VolumeArchives(volumes.engine(), volumes.owner(), image);
    }

    private void remove(DataCopy copy) throws IOException, EngineUnavailableException {
        for (var volume : copies.ownVolumes(copy)) {
            if (!volumes.remove(volume)) {
                return;
            }
            files.deleteManifest(volume);
        }
        copies.remove(copy);
    }

    void close() {
        thread.shutdownNow();
    }
}
