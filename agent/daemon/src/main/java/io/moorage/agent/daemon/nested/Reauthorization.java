package io.moorage.agent.daemon.nested;

import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.function.Supplier;

/** Asks the master again while a container call runs, and disconnects a caller who has lost the right to it. */
record Reauthorization(RoutingContext context, Supplier<Future<Integer>> status) {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    void schedule() {
        context.vertx().setTimer(INTERVAL.toMillis(), timer -> {
            if (!context.response().ended() && !context.response().closed()) {
                status.get().otherwise(503).onSuccess(this::apply);
            }
        });
    }

    /** A call outlasts an outage of the masters. */
    private void apply(int code) {
        if (code == 401 || code == 403) {
            context.request().connection().close();
        } else {
            schedule();
        }
    }
}
