package io.moorage.master.server;

import io.moorage.engine.state.RestoreHold;
import io.moorage.master.identity.PluginDeclarations;
import io.moorage.master.loop.MasterLoop;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;

/** Rejects changes that the engine cannot reject itself while a restored cluster is on hold. */
public final class HoldGuard {
    private static final Set<HttpMethod> READS = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    private HoldGuard() {}

    /**
     * Responds with 423 and returns true if the request would change a workload before edits are allowed. A proxy's registration
     * changes none, and without it the proxy cannot start.
     */
    public static boolean rejectsEdit(RoutingContext context, MasterLoop loop) {
        var decided = loop.published().state().decided();
        return !READS.contains(context.request().method())
                && decided.held()
                && decided.hold().flatMap(RestoreHold::editsAllowedAt).isEmpty()
                && !PluginDeclarations.of(decided).isOfProxy(context.request().path())
                && rejects(context, loop);
    }

    /** Responds with 423 and returns true if the cluster is on hold. */
    public static boolean rejects(RoutingContext context, MasterLoop loop) {
        boolean held = loop.published().state().decided().held();
        if (held) {
            Answers.refuse(context, 423, RestoreHold.MESSAGE);
        }
        return held;
    }
}
