package io.moorage.agent.runtime.fetch;

import io.moorage.agent.runtime.cache.AgentCache;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** The cached URIs and parts of bundles. They last until the agent restarts, and tasks get copies, never links. Thread-safe. */
public final class FetchCache extends AgentCache<Boolean> {
    static final int FILES_MAX = 10_000;

    /** Copies a cached file. */
    interface Delivery {
        void from(Path file) throws IOException, InterruptedException;
    }

    /** @param note what happened, for the task's user */
    record Result(boolean delivered, String note) {}

    /** A complete download, with the version of its source and its {@link CacheDirectory#stamp}. */
    private record Cached(long bytes, Map<String, String> version, Map<String, Object> stamp, AtomicLong lastUse) {}

    private record Announced(long bytes, Map<String, String> version) {}

    private final Map<String, Cached> files = new ConcurrentHashMap<>();
    private final AtomicLong storedBytes = new AtomicLong();
    private final CacheDirectory directory;
    private final Spare spare;
    private final long bytesMax;
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    private final LongAdder bypasses = new LongAdder();

    FetchCache(Path path, long bytesMax, int filesMax) {
        super(path);
        this.bytesMax = bytesMax;
        directory = new CacheDirectory(path);
        spare = new Spare(() -> bytesMax - storedBytes.get(), () -> (long) filesMax - files.size());
        recovered();
    }

    void clear() {
        directory.clear();
    }

    /** Delivers the file through the cache. If the result says that it was not delivered, the caller fetches it directly. */
    Result fetch(String name, FetchSource source, Delivery delivery) throws IOException, InterruptedException {
        if (bytesMax == 0) {
            return bypass("the agent's cache is turned off");
        }
        var user = new Object();
        pin(user, () -> Stream.of(name));
        try {
            var found = Optional.ofNullable(files.get(name));
            boolean current = found.isPresent() && isCurrent(name, found.get(), source);
            boolean downloaded;
            try {
                Check isReplaced = () -> files.containsKey(name) && !isCached(name, found);
                downloaded = !current && fill(name, isReplaced, true, any -> true, () -> download(name, source));
            } catch (IOException e) {
                return bypass(String.valueOf(e.getMessage()));
            }
            return deliver(name, downloaded, delivery);
        } finally {
            unpin(user);
        }
    }

    private Result deliver(String name, boolean downloaded, Delivery delivery)
            throws IOException, InterruptedException {
        var cached = Optional.ofNullable(files.get(name));
        cached.ifPresent(file -> file.lastUse.set(System.nanoTime()));
        try {
            delivery.from(path(name));
        } catch (IOException e) {
            if (isCached(name, cached)) {
                throw e;
            }
            return bypass("another task found a newer version");
        }
        (downloaded ? misses : hits).increment();
        return new Result(true, downloaded ? "downloaded into the cache" : "copied from the cache");
    }

    private boolean isCached(String name, Optional<Cached> file) {
        return file.isPresent() && file.get().equals(files.get(name));
    }

    /** A file whose source cannot be checked counts as current. */
    private boolean isCurrent(String name, Cached file, FetchSource source) throws InterruptedException {
        try {
            // A task that runs as the agent's user, or a cleaner of /tmp, can reach the file.
            return file.stamp.equals(CacheDirectory.stamp(path(name)))
                    && (file.version.isEmpty() || source.isCurrent(file.version));
        } catch (IOException unavailable) {
            return file.stamp.equals(CacheDirectory.stamp(path(name)));
        }
    }

    private Result bypass(String reason) {
        bypasses.increment();
        return new Result(false, "fetched without the cache: " + reason);
    }

    private void download(String name, FetchSource source) throws IOException, InterruptedException {
        var draft = temporary();
        try {
            if (files.containsKey(name)) {
                forget(name);
                Files.deleteIfExists(path(name));
            }
            var announced = new AtomicReference<>(new Announced(0, Map.of()));
            source.fill((bytes, version) -> {
                announced.set(new Announced(bytes, version));
                return open(name, draft, bytes);
            });
            var file = Objects.requireNonNull(announced.get());
            if (Files.size(draft) != file.bytes) {
                throw new IOException("the download was shorter than the announced %d bytes".formatted(file.bytes));
            }
            var stamp = CacheDirectory.stamp(Files.move(draft, path(name), StandardCopyOption.ATOMIC_MOVE));
            files.put(name, new Cached(file.bytes, file.version, stamp, new AtomicLong(System.nanoTime())));
            storedBytes.addAndGet(file.bytes);
        } catch (IOException | RuntimeException e) {
            throw new IOException(Fetcher.reason(e), e);
        } finally {
            discard(draft);
        }
    }

    /** Without a size, a truncated download could pass for a complete one. Pipes and devices have the size 0. */
    private OutputStream open(String name, Path draft, long bytes) throws IOException {
        if (bytes <= 0) {
            throw new IOException("its size is unknown or zero");
        } else if (bytes > bytesMax) {
            throw new IOException("its %d bytes exceed the cache's size of %d".formatted(bytes, bytesMax));
        }
        try {
            directory.prepare(bytes);
        } catch (IOException e) {
            throw new IOException("cannot use the cache's directory: " + Fetcher.reason(e), e);
        }
        if (reserve(name, () -> bytes, spare).isPresent()) {
            throw new IOException("the cache is full of files in use");
        }
        return new LimitedOutput(directory.create(draft), bytes);
    }

    @Override
    protected List<Entry> entries() {
        return files.entrySet().stream()
                .map(file -> new Entry(
                        file.getKey(),
                        file.getValue().bytes,
                        file.getValue().lastUse.get()))
                .toList();
    }

    @Override
    protected synchronized void forget(String name) {
        Optional.ofNullable(files.remove(name)).ifPresent(file -> storedBytes.addAndGet(-file.bytes));
    }

    /** Does not block, and deletes nothing: the directory may belong to another user, which {@link #clear} checks. */
    @Override
    public long usedBytes() {
        return storedBytes.get() + reservedBytes();
    }

    /** Returns Mesos' two gauges and Moorage's counters. */
    Map<String, Double> metrics() {
        return Map.of(
                "containerizer/fetcher/cache_size_total_bytes", (double) bytesMax,
                "containerizer/fetcher/cache_size_used_bytes", (double) usedBytes(),
                "containerizer/fetcher/cache_hits", hits.doubleValue(),
                "containerizer/fetcher/cache_misses", misses.doubleValue(),
                "containerizer/fetcher/cache_bypasses", bypasses.doubleValue());
    }
}
