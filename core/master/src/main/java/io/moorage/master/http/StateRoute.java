package io.moorage.master.http;

import io.moorage.endpoints.LargeBody;
import io.moorage.engine.state.Sight;
import io.moorage.master.loop.Published;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** The whole state. One rendering serves everybody who asks between two turns; it is made on a worker, never on an event loop. */
final class StateRoute {
    private static final String AFTER = "x-moor-after";
    private static final long AFTER_MILLIS_MAX = 1_000;
    private static final long AFTER_LOOK_MILLIS = 10;

    private final Vertx vertx;
    private final Function<RoutingContext, Sight> sight;
    private final Supplier<Published> published;
    private final SharedRendering rendering;

    /** @param excluded names of resources that count in nobody's share */
    StateRoute(
            Vertx vertx, Function<RoutingContext, Sight> sight, Supplier<Published> published, Set<String> excluded) {
        this.vertx = vertx;
        this.sight = sight;
        this.published = published;
        this.rendering = new SharedRendering(published, (shown, bytes) -> StateJson.write(shown, excluded, bytes));
    }

    void handle(RoutingContext context) {
        var after = Sequence.parse(context.request().getHeader(AFTER));
        if (after.isPresent() && !reached(after.get())) {
            await(context, after.get(), System.nanoTime());
        } else {
            answer(context);
        }
    }

    private boolean reached(Sequence after) {
        var now = Sequence.of(published.get());
        return now.term() > after.term() || (now.term() == after.term() && now.turn() >= after.turn());
    }

    private void await(RoutingContext context, Sequence after, long since) {
        vertx.setTimer(AFTER_LOOK_MILLIS, timer -> {
            if (reached(after) || System.nanoTime() - since > AFTER_MILLIS_MAX * 1_000_000) {
                answer(context);
            } else {
                await(context, after, since);
            }
        });
    }

    private void answer(RoutingContext context) {
        var now = published.get();
        if (!now.leads()) {
            Answers.later(context, "This master is not the leader.");
            return;
        }
        vertx.executeBlocking(() -> rendering.of(now, sight.apply(context)), false)
                .onSuccess(done -> LargeBody.end(
                        context.response()
                                .putHeader("content-type", Answers.JSON)
                                .putHeader("cache-control", "no-store")
                                .putHeader(
                                        Sequence.HEADER,
                                        Sequence.of(done.published()).toString()),
                        done.body()))
                .onFailure(context::fail);
    }
}
