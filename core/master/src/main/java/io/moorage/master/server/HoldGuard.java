package io.moorage.master.server;

import io.moorage.engine.state.RestoreHold;
import io.moorage.master.loop.MasterLoop;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import java.util.regex.Pattern;

/** Rejects changes that the engine cannot reject itself while a restored cluster is on hold. */
public final class HoldGuard {
    private static final Set<HttpMethod> READS = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    /** A proxy's registration changes no workload, and without it the proxy cannot start. */
    private static final Pattern PROXY_REGISTRATION = Pattern.compile("/v2/discovery/proxies/[\\w-]+(/load)?");

    private HoldGuard() {}

    /** Responds with 423 and returns true if the request would change a workload before edits are allowed. */
    public static boolean rejectsEdit(RoutingContext context, MasterLoop loop) {
        return !READS.contains(context.request().method())
                && !PROXY_REGISTRATION.matcher(context.request().path()).matches()
                && loop.published()
                        .state()
                        .decided()
                        .hold()
                        .flatMap(RestoreHold::editsAllowedAt)
                        .isEmpty()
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
