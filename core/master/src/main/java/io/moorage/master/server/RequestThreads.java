package io.moorage.master.server;

import io.moorage.master.identity.Caller;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** Runs a limited number of slow requests, each on its own thread. One team or user gets at most half of them. Thread-safe. */
public final class RequestThreads {
    private final String name;
    private final int threadsMax;
    private final List<String> owners = new ArrayList<>();

    /** {@code name} is a plural for messages, such as "log searches". */
    public RequestThreads(String name, int threadsMax) {
        this.name = name;
        this.threadsMax = threadsMax;
    }

    /** Completes on the given context, or fails with status 503 at the limit. */
    public <T> Future<T> run(Context context, Caller caller, Callable<T> work) {
        var owner = SharedSlots.owner(caller);
        if (!acquire(owner)) {
            return Future.failedFuture(new HttpException(
                    503,
                    "Too many %s are running (limit %d, and %d for each team). Retry in a moment."
                            .formatted(name, threadsMax, threadsMax / 2)));
        }
        var result = new CompletableFuture<T>();
        var released = result.whenComplete((value, error) -> release(owner));
        Thread.ofPlatform()
                .daemon()
                .name(name)
                .uncaughtExceptionHandler((thread, error) -> result.completeExceptionally(error))
                .start(() -> {
                    try {
                        result.complete(work.call());
                    } catch (Exception e) {
                        result.completeExceptionally(e);
                    }
                });
        return Future.fromCompletionStage(released, context)
                .transform(done -> Future.fromCompletionStage(result, context));
    }

    private synchronized boolean acquire(String owner) {
        return owners.size() < threadsMax && Collections.frequency(owners, owner) < threadsMax / 2 && owners.add(owner);
    }

    private synchronized void release(String owner) {
        owners.remove(owner);
    }
}
