package io.moorage.master.state;

import io.moorage.endpoints.LargeBody;
import io.moorage.engine.state.Sight;
import io.moorage.master.loop.Published;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.master.server.Sequence;
import io.moorage.master.server.SharedRendering;
import io.moorage.protocol.api.StateApi;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The whole state. One rendering serves everybody who asks between two turns; it is made on a worker, never on an event loop. */
public final class StateRoute implements Feature {
    /** Each tenant's body is built separately, and they must not fill the heap together. */
    private static final int WORKERS = 2;

    private final SharedRendering whole;
    private final SharedRendering withoutTasks;
    private @Nullable WorkerExecutor workers;

    /** Creates the route. The resources named in {@code excluded} count in nobody's share. */
    public StateRoute(Supplier<Published> latest, Set<String> excluded) {
        whole = new SharedRendering(latest, (shown, bytes) -> StateJson.write(shown, excluded, bytes));
        withoutTasks =
                new SharedRendering(latest, (shown, bytes) -> StateJson.writeWithoutTasks(shown, excluded, bytes));
    }

    @Override
    public void mount(Routes routes) {
        routes.handle(StateApi.GET_STATE, call -> respond(call.context(), call.published(), call.sight()));
    }

    public void respond(RoutingContext context, Published published, Sight sight) {
        var rendering = "true".equals(context.request().getParam("omitTasks")) ? withoutTasks : whole;
        workers(context.vertx())
                .executeBlocking(() -> rendering.of(published, sight), false)
                .onSuccess(done -> {
                    context.response()
                            .putHeader("content-type", Answers.JSON)
                            .putHeader("cache-control", "no-store")
                            .putHeader(
                                    Sequence.HEADER,
                                    Sequence.of(done.published()).toString());
                    LargeBody.end(context.request(), done.body());
                })
                .onFailure(context::fail);
    }

    private synchronized WorkerExecutor workers(Vertx vertx) {
        if (workers == null) {
            workers = vertx.createSharedWorkerExecutor("state-bodies", WORKERS);
        }
        return workers;
    }
}
