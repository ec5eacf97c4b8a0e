package io.moorage.master.rules;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The queue of changes that hash passwords. They can take minutes, so they have their own thread instead of the workers
 * of other requests. They keep their order, so that a slow change cannot undo a later one. Thread-safe.
 */
final class CredentialChanges {
    static final int WAITING_MAX = 16;

    private final Executor thread = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(WAITING_MAX),
            Thread.ofPlatform().daemon().name("moorage-credentials").factory());

    /** Returns nothing if too many are waiting. The future completes on the given context. */
    <T> Optional<Future<T>> offer(Supplier<T> change, Context context) {
        var result = new CompletableFuture<T>();
        try {
            thread.execute(() -> {
                try {
                    result.complete(change.get());
                } catch (RuntimeException | Error e) {
                    result.completeExceptionally(e);
                }
            });
            return Optional.of(Future.fromCompletionStage(result, context));
        } catch (RejectedExecutionException full) {
            return Optional.empty();
        }
    }
}
