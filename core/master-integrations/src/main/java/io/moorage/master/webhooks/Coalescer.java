package io.moorage.master.webhooks;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Runs a call at most once at a time for each key, with a pause after it. Requests that arrive meanwhile share the next call, so each
 * gets the result of a call that started after it. Thread-safe.
 */
final class Coalescer<K, R> {
    private final Function<K, CompletableFuture<R>> call;
    private final Executor afterPause;

    /** Has an entry during a key's call and pause. */
    private final Map<K, Next<R>> busy = new HashMap<>();

    private static final class Next<R> {
        final CompletableFuture<R> result = new CompletableFuture<>();
        boolean requested;
    }

    /** A request's result, and whether an earlier request shares it. */
    record Share<R>(CompletableFuture<R> result, boolean joined) {}

    Coalescer(Function<K, CompletableFuture<R>> call, Executor afterPause) {
        this.call = call;
        this.afterPause = afterPause;
    }

    Share<R> request(K key) {
        synchronized (busy) {
            var next = busy.putIfAbsent(key, new Next<>());
            if (next != null) {
                var share = new Share<>(next.result, next.requested);
                next.requested = true;
                return share;
            }
        }
        var result = new CompletableFuture<R>();
        start(key, result);
        return new Share<>(result, false);
    }

    private void start(K key, CompletableFuture<R> result) {
        var unused = CompletableFuture.completedFuture(key).thenCompose(call).whenComplete((value, error) -> {
            afterPause.execute(() -> proceed(key));
            if (error == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(error);
            }
        });
    }

    private void proceed(K key) {
        Next<R> next;
        synchronized (busy) {
            next = busy.remove(key);
            if (next == null || !next.requested) {
                return;
            }
            busy.put(key, new Next<>());
        }
        start(key, next.result);
    }
}
