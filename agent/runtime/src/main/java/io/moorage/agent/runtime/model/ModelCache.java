package io.moorage.agent.runtime.model;

import io.moorage.content.model.ModelException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The models of an agent, each in the directory of its cache ID. Only the agent can enter their parent, so a task reaches a model
 * only through its mount. Blocks; thread-safe.
 */
public final class ModelCache {
    private static final Logger LOG = LoggerFactory.getLogger(ModelCache.class);
    private static final String TRASH = "trash-";

    private final Path directory;
    private final LongSupplier spareBytes;
    private final Supplier<Optional<Set<String>>> used;

    /** What each running download has yet to write. */
    private final Map<String, LongSupplier> promised = new ConcurrentHashMap<>();

    private final Set<String> complete = new ConcurrentSkipListSet<>();

    /** Held while models are deleted, so that the space of one is free before another is chosen. */
    private final ReentrantLock deleting = new ReentrantLock();

    /**
     * Creates the cache without changing its files.
     *
     * @param spareBytes the free space beyond the agent's reserve
     * @param used the models of all tasks; empty while those of the agent's previous run are unknown
     */
    ModelCache(Path directory, LongSupplier spareBytes, Supplier<Optional<Set<String>>> used) {
        this.directory = directory;
        this.spareBytes = spareBytes;
        this.used = used;
        names().stream()
                .filter(id -> !id.startsWith(TRASH) && of(id).isComplete())
                .forEach(complete::add);
    }

    ModelDirectory of(String id) {
        return new ModelDirectory(directory.resolve(id));
    }

    /** Returns the sorted IDs of the complete models. Does not block. */
    public List<String> ids() {
        return List.copyOf(complete);
    }

    /** Returns whether a model is ready. The caller's task must already be among its users. */
    synchronized boolean use(String id) throws IOException {
        boolean ready = of(id).use();
        if (ready) {
            complete.add(id);
        } else {
            complete.remove(id);
        }
        return ready;
    }

    ModelDirectory open(String id) throws IOException {
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        of(id).open();
        return of(id);
    }

    /** Sets space aside for a download until {@link #release}. It removes unused models, but only if that yields enough. */
    void reserve(String id, LongSupplier remainingBytes) throws IOException {
        deleting.lock();
        try {
            promised.put(id, remainingBytes);
            if (missingBytes() > 0
                    && missingBytes()
                            <= unused().stream()
                                    .mapToLong(one -> of(one).bytes())
                                    .sum()) {
                boolean removed = true;
                while (removed && missingBytes() > 0) {
                    removed = removeOldest();
                }
            }
            long missing = missingBytes();
            if (missing > 0) {
                throw new ModelException(
                        "the agent's disk lacks %s for it. Free some space, or select fewer files with 'files'"
                                .formatted(DownloadProgress.size(missing)));
            }
        } finally {
            deleting.unlock();
        }
    }

    void release(String id) {
        promised.remove(id);
    }

    private long missingBytes() {
        return promised.values().stream().mapToLong(LongSupplier::getAsLong).sum() - spareBytes.getAsLong();
    }

    public long usedBytes() {
        return names().stream().mapToLong(name -> of(name).bytes()).sum();
    }

    /** Removes the least recently launched model that no task uses, if it is on the disk of the path. */
    public boolean removeOne(Path disk) {
        deleting.lock();
        try {
            return Files.exists(directory)
                    && Files.getAttribute(directory, "unix:dev").equals(Files.getAttribute(disk, "unix:dev"))
                    && removeOldest();
        } catch (IOException e) {
            LOG.warn("Cannot remove a model: {}", e.toString());
            return false;
        } finally {
            deleting.unlock();
        }
    }

    private boolean removeOldest() throws IOException {
        var trash = of(TRASH + UUID.randomUUID());
        synchronized (this) {
            var oldest = unused().stream()
                    .min(Comparator.comparingLong(id -> id.startsWith(TRASH) ? 0 : of(id).lastUseMillis()));
            if (oldest.isEmpty()) {
                return false;
            }
            LOG.info("Removing the unused model '{}' to free disk space.", oldest.get());
            complete.remove(oldest.get());
            Files.move(of(oldest.get()).path(), trash.path(), StandardCopyOption.ATOMIC_MOVE);
        }
        trash.delete();
        return true;
    }

    private List<String> unused() {
        return used.get()
                .map(ids -> names().stream().filter(name -> !ids.contains(name)).toList())
                .orElse(List.of());
    }

    private List<String> names() {
        var names = directory.toFile().list();
        return names == null ? List.of() : List.of(names);
    }
}
