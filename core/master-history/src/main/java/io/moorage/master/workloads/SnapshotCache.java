package io.moorage.master.workloads;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that all requests share. It is reused for a time proportional to its size, so that a small cluster is
 * always read afresh and a large one costs the same however many clients poll. Thread-safe.
 */
public final class SnapshotCache<T> {
    /** A snapshot with a shorter lifetime is cheap enough to load for each request. */
    private static final Duration LIFETIME_MIN = Duration.ofMillis(100);

    /** How long a request waits for a reload before it takes the previous snapshot. */
    private static final Duration RELOAD_WAIT = Duration.ofMillis(50);

    /** How long an expired snapshot is kept for that purpose. */
    private static final Duration RETENTION = Duration.ofSeconds(30);

    private final Vertx vertx;
    private final Callable<T> loader;
    private final Function<T, Duration> lifetime;
    private @Nullable CompletableFuture<T> loading;
    private @Nullable T latest;
    private long expiresNanos;
    private long evictionTimer = -1;

    /** Creates a cache whose loader runs on a worker thread and may block. */
    public SnapshotCache(Vertx vertx, Callable<T> loader, Function<T, Duration> lifetime) {
        this.vertx = vertx;
        this.loader = loader;
        this.lifetime = lifetime;
    }

    /** Returns a future that completes on the caller's context. */
    public synchronized Future<T> get() {
        var previous = latest;
        if (previous != null && System.nanoTime() - expiresNanos < 0) {
            return Future.succeededFuture(previous);
        }
        if (loading == null || loading.isDone()) {
            loading =
                    vertx.executeBlocking(this::load, false).toCompletionStage().toCompletableFuture();
        }
        var result = previous == null
                ? loading
                : loading.copy().completeOnTimeout(previous, RELOAD_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        return Future.fromCompletionStage(result, vertx.getOrCreateContext());
    }

    /** Returns the retained snapshot, which may have expired. */
    public synchronized Optional<T> latest() {
        return Optional.ofNullable(latest);
    }

    private T load() throws Exception {
        var snapshot = loader.call();
        store(snapshot, lifetime.apply(snapshot));
        return snapshot;
    }

    private synchronized void store(T snapshot, Duration valid) {
        evict();
        if (valid.compareTo(LIFETIME_MIN) >= 0) {
            latest = snapshot;
            expiresNanos = System.nanoTime() + valid.toNanos();
            evictionTimer = vertx.setTimer(valid.plus(RETENTION).toMillis(), timer -> evict());
        }
    }

    private synchronized void evict() {
        vertx.cancelTimer(evictionTimer);
        latest = null;
        if (loading != null && loading.isDone()) {
            loading = null;
        }
    }
}
