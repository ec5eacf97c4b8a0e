package io.moorage.agent.runtime.fetch;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;

/**
 * The fetcher cache. A download runs on its own thread, so it outlives the task that started it while others wait. Tasks
 * get copies, never links. Thread-safe.
 */
public final class FetchCache {
    static final int FILES_MAX = 10_000;

    /** Copies a cached file. */
    interface Delivery {
        void from(Path file) throws IOException, InterruptedException;
    }

    /** @param note what happened, for the task's user */
    record Result(boolean delivered, String note) {}

    private final CacheDirectory directory;
    private final CacheEntries entries;
    private final long bytesMax;
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    private final LongAdder bypasses = new LongAdder();

    FetchCache(Path path, long bytesMax, int filesMax) {
        this.bytesMax = bytesMax;
        directory = new CacheDirectory(path);
        entries = new CacheEntries(directory, bytesMax, filesMax);
    }

    void clear() {
        directory.clear();
    }

    /** Delivers the file through the cache. If the result says that it was not delivered, the caller fetches it directly. */
    Result fetch(CacheEntries.Key key, FetchSource source, Delivery delivery) throws IOException, InterruptedException {
        if (bytesMax == 0) {
            return bypass("the agent's cache is turned off");
        }
        var cached = entries.find(key);
        if (cached.isPresent() && !isCurrent(cached.get(), source)) {
            entries.drop(cached.get());
        }
        var use = entries.acquire(key, entry -> () -> download(entry, source));
        try {
            var failure = use.entry().outcome.get();
            if (failure.isPresent()) {
                return bypass(failure.get());
            }
            delivery.from(use.entry().file);
            (use.first() ? misses : hits).increment();
            return new Result(true, use.first() ? "downloaded into the cache" : "copied from the cache");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            entries.release(use.entry());
        }
    }

    /** A file whose source cannot be checked counts as current. */
    private static boolean isCurrent(CacheEntries.Entry entry, FetchSource source) throws InterruptedException {
        try {
            return entry.version.isEmpty() || source.isCurrent(entry.version);
        } catch (IOException unavailable) {
            return true;
        }
    }

    private Result bypass(String reason) {
        bypasses.increment();
        return new Result(false, "fetched without the cache: " + reason);
    }

    private void download(CacheEntries.Entry entry, FetchSource source) {
        var failure = Optional.of("the download was cancelled");
        try {
            source.fill((bytes, version) -> {
                entry.version = version;
                return open(entry, bytes);
            });
            failure = Optional.empty();
        } catch (IOException | RuntimeException e) {
            failure = Optional.of(Fetcher.reason(e));
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
        } finally {
            entries.finish(entry, failure);
        }
    }

    /** Without a size, a truncated download could pass for a complete one. Pipes and devices have the size 0. */
    private OutputStream open(CacheEntries.Entry entry, long bytes) throws IOException {
        if (bytes <= 0) {
            throw new IOException("its size is unknown or zero");
        }
        try {
            directory.prepare(Math.min(bytes, bytesMax));
        } catch (IOException e) {
            throw new IOException("cannot use the cache's directory: " + Fetcher.reason(e), e);
        }
        entries.reserve(entry, bytes);
        return new LimitedOutput(directory.create(entry.file), bytes);
    }

    public long usedBytes() {
        return entries.usedBytes();
    }

    /** Deletes one unused file if the cache is on the same disk as the path, and returns whether it did. */
    public boolean freeSpaceOn(Path path) {
        return directory.sharesDiskWith(path) && entries.evictOne();
    }

    /** Returns Mesos' two gauges and Moorage's counters. */
    Map<String, Double> metrics() {
        return Map.of(
                "containerizer/fetcher/cache_size_total_bytes", (double) bytesMax,
                "containerizer/fetcher/cache_size_used_bytes", (double) entries.usedBytes(),
                "containerizer/fetcher/cache_hits", hits.doubleValue(),
                "containerizer/fetcher/cache_misses", misses.doubleValue(),
                "containerizer/fetcher/cache_bypasses", bypasses.doubleValue());
    }
}
