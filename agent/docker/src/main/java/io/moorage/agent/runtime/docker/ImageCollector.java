package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.exception.DockerException;
import io.moorage.api.containerizer.ContainerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the images that the agent adds to the engine, and removes unused ones on request. Nothing is removed by force, so
 * the engine protects the image of any container that appears meanwhile. Blocks; thread-safe.
 */
public final class ImageCollector {
    private static final Logger LOG = LoggerFactory.getLogger(ImageCollector.class);

    /** Short, because the agent trims no log while it waits for the engine. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(30);
    private static final Duration PAUSE_WITHOUT_IMAGES = Duration.ofSeconds(5);
    private static final long RESERVE_BYTES_MAX = 1L << 30;
    private static final int RECENT_USES_MAX = 10_000;

    /** A pull or a build, which returns why it failed. */
    interface Addition {
        Optional<String> run() throws EngineUnavailableException, InterruptedException;
    }

    private final DockerEngine engine;
    private final DockerDisk disk;
    private final Map<String, Instant> recentUses = new ConcurrentHashMap<>();
    private final Queue<String> adding = new ConcurrentLinkedQueue<>();
    private volatile Supplier<List<ContainerConfig>> wanted = List::of;
    private volatile long engineSkippedUntilNanos = System.nanoTime();

    /** Guards the fields below, and orders removals and the start of pulls. */
    private final ReentrantLock lock = new ReentrantLock();

    private final OwnImages own;
    private final Map<String, Long> rejectedAtNanos = new HashMap<>();
    private final Map<Duration, Long> noneFoundAtNanos = new HashMap<>();

    ImageCollector(DockerEngine engine, DockerDisk disk, Path stateDirectory) {
        this.engine = engine;
        this.disk = disk;
        own = new OwnImages(stateDirectory.resolve("images.json"));
    }

    /** Sets the source of the agent's containers, including those that the engine does not have yet. */
    public void keepImagesOf(Supplier<List<ContainerConfig>> containers) {
        wanted = containers;
    }

    public boolean isPulling() {
        return !adding.isEmpty();
    }

    /** Notes that a container no longer needs its image. Does not block. */
    void released(String name) {
        if (recentUses.size() < RECENT_USES_MAX) {
            recentUses.put(engine.reference(name), Instant.now());
        }
    }

    /**
     * Runs a pull or a build, and records the image that then has the name. On a managed disk it makes room first, and runs
     * it once more if space runs out.
     */
    Optional<String> add(String name, Addition addition) throws EngineUnavailableException, InterruptedException {
        return add(name, OptionalLong.empty(), addition);
    }

    /** Like {@link #add(String, Addition)}, with the size of the new layers if that is known. */
    Optional<String> add(String name, OptionalLong bytes, Addition addition)
            throws EngineUnavailableException, InterruptedException {
        adding.add(name);
        try {
            var before = prepare(name, bytes);
            var error = addition.run();
            if (disk.managed() && error.filter(ImageCollector::isLackOfSpace).isPresent()) {
                LOG.warn("Image '{}' does not fit on Docker's disk. Removing unused images and trying again.", name);
                removeWhile(() -> true);
                error = addition.run();
            }
            if (error.isEmpty() && before.isPresent()) {
                record(name, before.get());
            }
            return error;
        } finally {
            adding.remove(name);
        }
    }

    /** Records an image as the agent's own, unless it has a name. */
    void adopt(LocalImage image) {
        lock.lock();
        try {
            if (image.nameCount() == 0) {
                own.add(image.id(), image, List.of(), Instant.now());
                own.save();
                noneFoundAtNanos.clear();
            }
        } finally {
            lock.unlock();
        }
    }

    static boolean isLackOfSpace(String error) {
        return error.contains("no space left on device") || error.contains("disk quota exceeded");
    }

    /** Returns the engine's images, unless a proxy denies the list. */
    private Optional<List<LocalImage>> prepare(String name, OptionalLong bytes)
            throws EngineUnavailableException, InterruptedException {
        var root = disk.findLayerRoot().filter(found -> disk.managed()).map(Path::toFile);
        lock.lockInterruptibly();
        try {
            var images = images(engine.json("/images/json?all=1"));
            if (root.isEmpty() || images.isEmpty() || images.get().stream().anyMatch(image -> image.isNamed(name))) {
                return images;
            }
            // The size is unknown before a pull. The engine holds each new layer both packed and unpacked.
            long largest = images.get().stream()
                    .filter(own::contains)
                    .mapToLong(LocalImage::bytes)
                    .max()
                    .orElse(0);
            long needed = 2 * bytes.orElse(largest) + Math.min(root.get().getTotalSpace() / 10, RESERVE_BYTES_MAX);
            return removeWhile(() -> root.get().getUsableSpace() < needed)
                    ? images(engine.json("/images/json?all=1"))
                    : images;
        } finally {
            lock.unlock();
        }
    }

    private void record(String name, List<LocalImage> before) throws EngineUnavailableException {
        lock.lock();
        try {
            images(engine.json("/images/json")).orElse(List.of()).stream()
                    .filter(image -> image.isNamed(name))
                    .forEach(image -> own.add(name, image, before, Instant.now()));
            own.save();
            noneFoundAtNanos.clear();
        } finally {
            lock.unlock();
        }
    }

    /** Stores which images are in use, and drops those that others have removed. Call it periodically. */
    public void refresh() {
        attempt(() -> {
            findUnused();
            own.save();
            return true;
        });
    }

    /** Removes the least recently used image that has been unused for the time, if the images are on the disk of the path. */
    public boolean removeOne(Path onDisk, Duration unusedFor) {
        return disk.managed()
                && attempt(() -> {
                    noneFoundAtNanos
                            .values()
                            .removeIf(at ->
                                    !recentUses.isEmpty() || System.nanoTime() - at > PAUSE_WITHOUT_IMAGES.toNanos());
                    if (own.isEmpty() || noneFoundAtNanos.containsKey(unusedFor) || !disk.hasImagesOn(onDisk)) {
                        return false;
                    }
                    boolean removed = removeOldest(unusedFor);
                    if (!removed) {
                        noneFoundAtNanos.put(unusedFor, System.nanoTime());
                    }
                    return removed;
                });
    }

    private boolean removeWhile(BooleanSupplier needed) {
        boolean any = false;
        while (needed.getAsBoolean() && attempt(() -> removeOldest(Duration.ZERO))) {
            any = true;
        }
        return any;
    }

    private boolean removeOldest(Duration unusedFor) throws EngineUnavailableException {
        rejectedAtNanos.values().removeIf(at -> System.nanoTime() - at > PAUSE_AFTER_FAILURE.toNanos());
        for (var image : findUnused()) {
            if (!own.lastUse(image).plus(unusedFor).isAfter(Instant.now())
                    && !rejectedAtNanos.containsKey(image.id())
                    && remove(image)) {
                return true;
            }
        }
        return false;
    }

    private List<LocalImage> findUnused() throws EngineUnavailableException {
        if (own.isEmpty()) {
            recentUses.clear();
            return List.of();
        }
        var images = images(engine.json(DEADLINE, "/images/json?all=1"));
        var containers = engine.json(DEADLINE, "/containers/json?all=1");
        if (images.isEmpty() || !containers.isArray()) {
            throw new EngineUnavailableException("Docker does not list its images and containers");
        }
        recentUses.forEach((name, at) -> {
            recentUses.remove(name, at);
            images.get().stream()
                    .filter(image -> own.contains(image) && image.isNamed(name))
                    .forEach(image -> own.used(image, at));
        });
        var ids = containers
                .valueStream()
                .map(container -> container.path("ImageID").asText())
                .collect(Collectors.toSet());
        images.get().forEach(image -> ids.add(image.parentId()));
        var names = new HashSet<>(adding);
        wanted.get()
                .forEach(config ->
                        config.task().container().ifPresent(info -> names.add(engine.reference(info.image()))));
        return own.update(
                images.get(),
                image -> ids.contains(image.id()) || names.stream().anyMatch(image::isNamed),
                Instant.now());
    }

    /** The last request names the ID, which the engine rejects if another tag has appeared. */
    private boolean remove(LocalImage image) throws EngineUnavailableException {
        try {
            for (var name : image.references().stream().skip(1).toList()) {
                delete(name);
            }
            delete(image.id());
            own.removed(image);
            own.save();
            LOG.info(
                    "Removed unused image '{}' to free disk space.",
                    image.references().stream().findFirst().orElse(image.id()));
            return true;
        } catch (DockerException e) {
            // On a completely full disk, the engine drops one name with each request, and then fails to store that.
            var rest = isLackOfSpace(String.valueOf(e.getMessage()))
                    ? findUnused().stream()
                            .filter(now -> now.id().equals(image.id()) && now.nameCount() < image.nameCount())
                            .findAny()
                    : Optional.<LocalImage>empty();
            if (rest.isPresent()) {
                return remove(rest.get());
            }
            LOG.info("Cannot remove image '{}': {}", image.id(), e.getMessage());
            rejectedAtNanos.put(image.id(), System.nanoTime());
            return false;
        }
    }

    private void delete(String reference) throws EngineUnavailableException {
        engine.call(
                DEADLINE,
                docker -> docker.removeImageCmd(reference).withNoPrune(true).exec());
    }

    static Optional<List<LocalImage>> images(JsonNode list) {
        return list.isArray()
                ? Optional.of(list.valueStream().map(LocalImage::of).toList())
                : Optional.empty();
    }

    private interface Step {
        boolean run() throws EngineUnavailableException;
    }

    /** Runs a step under the lock. An engine that does not respond is left alone for a while. */
    private boolean attempt(Step step) {
        if (System.nanoTime() - engineSkippedUntilNanos < 0) {
            return false;
        }
        try {
            if (!lock.tryLock(DEADLINE.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new EngineUnavailableException("an earlier request is still waiting");
            }
            try {
                return step.run();
            } finally {
                lock.unlock();
            }
        } catch (EngineUnavailableException e) {
            LOG.info("Cannot check for unused images: {}.", e.getMessage());
            engineSkippedUntilNanos = System.nanoTime() + PAUSE_AFTER_FAILURE.toNanos();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
