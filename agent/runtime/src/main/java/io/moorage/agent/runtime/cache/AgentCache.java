package io.moorage.agent.runtime.cache;

import io.moorage.agent.runtime.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory of entries that an agent can download or build again. One task fills an entry while others wait, an entry stays while it
 * is pinned, and the least recently used ones make room. A subclass defines the files of an entry. Blocks; thread-safe.
 *
 * @param <T> what waiting tasks may know about a running fill
 */
public abstract class AgentCache<T> {
    private static final Logger LOG = LoggerFactory.getLogger(AgentCache.class);

    private final Path directory;
    private final Map<Object, Supplier<Stream<String>>> pins = new ConcurrentHashMap<>();
    private final Map<String, Fill<T>> fills = new ConcurrentHashMap<>();
    private final Set<Path> temporary = ConcurrentHashMap.newKeySet();

    /** What each running fill has yet to write. */
    private final Map<String, LongSupplier> reserved = new ConcurrentHashMap<>();

    /** Held while entries are deleted, so that the space of one is free before another is chosen. */
    private final ReentrantLock evicting = new ReentrantLock();

    private volatile boolean recovered;

    /** A file or directory in the cache, which may be incomplete. {@code lastUse} only has to order the entries. */
    public record Entry(String name, long bytes, long lastUse) {}

    /** The room that the present entries leave. */
    public record Spare(LongSupplier bytes, LongSupplier entries) {}

    private record Fill<T>(T details, CompletableFuture<Optional<IOException>> failure) {}

    /** Tests whether an entry can be used. */
    public interface Check {
        boolean isReady() throws IOException;
    }

    /** Fills an entry. */
    public interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** Changes no file, because another agent may still own the directory. */
    protected AgentCache(Path directory) {
        this.directory = directory;
    }

    protected abstract List<Entry> entries();

    /** Deletes what records an entry as complete, before its files go. Called with this object's lock. */
    protected abstract void forget(String name) throws IOException;

    /** Keeps entries until {@link #unpin}. Their names are read at each eviction. */
    public final synchronized void pin(Object user, Supplier<Stream<String>> names) {
        pins.put(user, names);
    }

    /** Does not block. */
    public final void unpin(Object user) {
        pins.remove(user);
    }

    /** Allows deletions. Call this once the tasks of the agent's previous run have their pins. */
    public final void recovered() {
        recovered = true;
    }

    /**
     * Fills a pinned entry unless it is ready, or waits for the task that is filling it. If that task is killed, the next one takes over.
     *
     * @param joins receives the running fill's details, and returns whether its failure is also the caller's
     * @return whether this call filled the entry
     */
    public final boolean fill(String name, Check check, T details, Predicate<T> joins, Work work)
            throws IOException, InterruptedException {
        while (!check.isReady()) {
            var own = new Fill<>(details, new CompletableFuture<>());
            var running = Objects.requireNonNullElse(fills.putIfAbsent(name, own), own);
            boolean shared = joins.test(running.details);
            if (running.equals(own)) {
                return run(name, check, own, work);
            }
            try {
                var failure = running.failure.get();
                if (failure.isPresent() && shared) {
                    throw failure.get();
                }
            } catch (ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }
        return false;
    }

    private boolean run(String name, Check check, Fill<T> fill, Work work) throws IOException, InterruptedException {
        var failure = Optional.<IOException>empty();
        try {
            // Another fill may have ended since the last check.
            boolean missing = !check.isReady();
            if (missing) {
                work.run();
            }
            return missing;
        } catch (IOException e) {
            // A kill also interrupts I/O, which is no failure of the work.
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            failure = Optional.of(e);
            throw e;
        } finally {
            reserved.remove(name);
            fills.remove(name);
            fill.failure.complete(failure);
        }
    }

    /**
     * Sets room aside until the entry's fill ends. Evicts nothing unless that frees enough.
     *
     * @return the bytes that are lacking, or empty if there is room
     */
    protected final Optional<Long> reserve(String name, LongSupplier remainingBytes, Spare spare) throws IOException {
        evicting.lock();
        try {
            reserved.put(name, remainingBytes);
            if (!fits(spare, List.of())) {
                var candidates = unused();
                if (fits(spare, candidates)) {
                    for (int i = 0; i < candidates.size() && !fits(spare, List.of()); i++) {
                        evict(candidates.get(i).name);
                    }
                }
            }
            if (fits(spare, List.of())) {
                return Optional.empty();
            }
            long lacking = reservedBytes() - spare.bytes.getAsLong();
            reserved.remove(name);
            return Optional.of(Math.max(0, lacking));
        } finally {
            evicting.unlock();
        }
    }

    private boolean fits(Spare spare, List<Entry> evicted) {
        return reservedBytes() - bytes(evicted) <= spare.bytes.getAsLong()
                && reserved.size() - evicted.size() <= spare.entries.getAsLong();
    }

    protected final long reservedBytes() {
        return reserved.values().stream().mapToLong(LongSupplier::getAsLong).sum();
    }

    /** Removes the least recently used entry that is not pinned, if it is on the disk of the path, and returns whether it did. */
    public final boolean removeOne(Path disk) {
        evicting.lock();
        try {
            if (Files.exists(directory)
                    && Files.getAttribute(directory, "unix:dev").equals(Files.getAttribute(disk, "unix:dev"))) {
                for (var entry : unused()) {
                    if (evict(entry.name)) {
                        return true;
                    }
                }
            }
        } catch (IOException e) {
            LOG.warn("Cannot remove an entry of the cache '{}': {}", directory, e.toString());
        } finally {
            evicting.unlock();
        }
        return false;
    }

    private List<Entry> unused() {
        if (!recovered) {
            return List.of();
        }
        var pinned = pinned().collect(Collectors.toSet());
        return entries().stream()
                .filter(entry -> !pinned.contains(entry.name))
                .sorted(Comparator.comparingLong(Entry::lastUse))
                .toList();
    }

    private Stream<String> pinned() {
        return Stream.concat(fills.keySet().stream(), pins.values().stream().flatMap(Supplier::get));
    }

    private boolean evict(String name) throws IOException {
        var trash = temporary();
        try {
            synchronized (this) {
                if (pinned().anyMatch(name::equals)) {
                    return false;
                }
                withdraw(name, trash);
            }
            LOG.info("Removing the unused cache entry '{}' to free space.", path(name));
            return true;
        } finally {
            discard(trash);
        }
    }

    /** Moves an entry away in one step, so that a crash leaves no half of it. */
    protected final synchronized void withdraw(String name, Path trash) throws IOException {
        forget(name);
        if (Files.exists(path(name), LinkOption.NOFOLLOW_LINKS)) {
            Files.move(path(name), trash, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Returns a new path beside the entries, which the caller must pass to {@link #discard}. */
    public final Path temporary() {
        var path = path("tmp-" + UUID.randomUUID());
        temporary.add(path);
        return path;
    }

    /** If this fails, {@link #usedBytes} tries again. */
    public final void discard(Path path) {
        if (!path.toFile().delete()) {
            FileTree.delete(path);
        }
        temporary.remove(path);
    }

    /** Returns the size of all entries, after deleting the temporary files that a crash has left. */
    public long usedBytes() {
        if (recovered) {
            list().filter(AgentCache::isTemporary)
                    .map(this::path)
                    .filter(temporary::add)
                    .forEach(this::discard);
        }
        return bytes(entries());
    }

    protected final Path path(String name) {
        return directory.resolve(name);
    }

    /** Returns the names in the directory, without temporary ones. */
    protected final Stream<String> names() {
        return list().filter(name -> !isTemporary(name));
    }

    private Stream<String> list() {
        return Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of);
    }

    /** Release 0.5 used the second prefix for models. */
    private static boolean isTemporary(String name) {
        return name.startsWith("tmp-") || name.startsWith("trash-");
    }

    private static long bytes(List<Entry> entries) {
        return entries.stream().mapToLong(Entry::bytes).sum();
    }
}
