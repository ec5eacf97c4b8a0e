package io.moorage.master.server;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Short waits that do not block an event loop. */
public final class Waits {
    private static final long POLL_MILLIS = 4;

    private Waits() {}

    /** Completes with true once the condition holds, or with false after the timeout. */
    public static Future<Boolean> until(Vertx vertx, Duration timeout, BooleanSupplier condition) {
        if (condition.getAsBoolean()) {
            return Future.succeededFuture(true);
        }
        long start = System.nanoTime();
        Promise<Boolean> result = Promise.promise();
        vertx.setPeriodic(POLL_MILLIS, timer -> {
            boolean holds = condition.getAsBoolean();
            if (holds || System.nanoTime() - start > timeout.toNanos()) {
                vertx.cancelTimer(timer);
                result.complete(holds);
            }
        });
        return result.future();
    }
}
