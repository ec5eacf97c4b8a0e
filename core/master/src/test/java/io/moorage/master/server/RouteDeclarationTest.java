package io.moorage.master.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The mistakes in a feature's routes that keep a master from starting. */
class RouteDeclarationTest {
    private static final Vertx VERTX = Vertx.vertx();
    private static final Operation<?, ?> LOGS = Operation.external(
                    Operation.ANY_METHOD, "/logs/{rest*}", Permission.MESOS_LOGS)
            .returns();

    @AfterAll
    static void close() {
        VERTX.close().await();
    }

    private static Router start(Feature feature) throws IOException {
        var master = new MasterContext(VERTX, null, null, null, null, null, null, "");
        var standby = new Standby(VERTX, () -> true, Optional::empty, Optional.empty(), new LateWrites(() -> 0));
        return new RouterBuilder(master, standby, List.of(feature)).build(HttpConfig.on("127.0.0.1", 0));
    }

    private static Feature including(String path) {
        return routes ->
                routes.include(List.of(LOGS), router -> router.get(path).handler(RoutingContext::end));
    }

    @Test
    void shouldStartOnlyIfEveryIncludedRouteHasAPermission() throws Exception {
        assertThat(start(including("/logs/read")).getRoutes()).anyMatch(route -> "/logs/read".equals(route.getPath()));
        assertThatThrownBy(() -> start(including("/dump"))).hasMessage("Route '/dump' has no permission.");
    }

    @Test
    void shouldNotStartWithAChangeThatNeedsOnlyReadAccess() {
        var wipe = Operation.post("/wipe", Permission.READ, "").returns();

        assertThatThrownBy(() -> start(routes -> routes.add(wipe, RoutingContext::end)))
                .hasMessage("Route 'POST /moorage/v1/wipe' needs a permission to change something.");
    }

    @Test
    void shouldNotStartWithTwoHandlersForOneRoute() {
        assertThatThrownBy(() -> start(routes -> routes.addUnavailable(LOGS, LOGS)))
                .hasMessageEndingWith("has two handlers.");
    }
}
