package io.moorage.master.http;

import io.moorage.endpoints.LargeBody;
import io.moorage.engine.state.Sight;
import io.moorage.master.identity.Visible;
import io.moorage.master.loop.Published;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** The whole state. One rendering serves everybody who asks between two turns; it is made on a worker, never on an event loop. */
final class StateRoute {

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
        var now = Visible.pinned(context).orElseGet(published);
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
