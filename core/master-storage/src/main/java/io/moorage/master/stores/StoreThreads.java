package io.moorage.master.stores;

import io.moorage.master.server.Answers;
import io.moorage.master.server.HttpException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads on which requests use a store. A store that hangs keeps them, but fails the requests. Thread-safe. */
public final class StoreThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StoreThreads.class);

    /** Each holds up to 2 MiB. */
    private static final int THREADS_MAX = 256;

    private static final long CHECK_MILLIS = 2_000;

    private final ExecutorService threads = new ThreadPoolExecutor(
            0,
            THREADS_MAX,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("store").factory());
    private final Vertx vertx;

    public StoreThreads(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Runs the work. The result arrives on the caller's context; it is an {@link HttpException} if the area's store hangs or is busy. */
    public <T> Future<T> submit(StoreArea area, Callable<T> work) {
        var result = new CompletableFuture<T>();
        try {
            threads.execute(() -> {
                try {
                    result.complete(work.call());
                } catch (Exception e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException full) {
            return Future.failedFuture(new HttpException(
                    503,
                    area.stall().orElse("Too many requests use the store at once (limit %d).".formatted(THREADS_MAX))));
        }
        long timer = vertx.setPeriodic(
                CHECK_MILLIS,
                tick -> area.stall().ifPresent(cause -> result.completeExceptionally(new HttpException(503, cause))));
        return Future.fromCompletionStage(result, vertx.getOrCreateContext()).andThen(done -> vertx.cancelTimer(timer));
    }

    /** Responds to a request whose work has failed. */
    public static void fail(RoutingContext context, Throwable error) {
        if (context.response().headWritten()) {
            context.request().connection().close();
        } else if (error instanceof IOException) {
            Answers.later(context, messageForTenants(error));
        } else {
            context.fail(error);
        }
    }

    /** Logs a failure of the store, whose cause can name the store's location, and returns what a tenant may know of it. */
    public static String messageForTenants(Throwable error) {
        LOG.warn("Cannot use the store: {}", error.toString());
        return error instanceof UnusableStoreException
                ? String.valueOf(error.getMessage())
                : "The master cannot use its store. Its log has the cause.";
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
