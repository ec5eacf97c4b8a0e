package io.moorage.master.http;

import io.moorage.master.plugins.PluginHost;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;

/** Reroutes the metrics requests of Marathon's and Chronos' clients. Access is checked at the target path. */
record MetricsAliases(PluginHost plugins) {
    private static final String PROMETHEUS = "/metrics/prometheus";
    private static final String CHRONOS = "/v1/scheduler/metrics";

    void mount(Router router) {
        router.get(PROMETHEUS).handler(context -> context.put(PROMETHEUS, true).reroute("/metrics"));
        router.get("/metrics").handler(this::negotiate);
    }

    /** A client that also accepts text gets Prometheus text, as it did from the first release. */
    private void negotiate(RoutingContext context) {
        var accept =
                String.join(",", context.request().headers().getAll("accept")).toLowerCase(Locale.ROOT);
        boolean onlyJson = accept.contains("application/json") && !accept.contains("text") && !accept.contains("*/*");
        if (onlyJson && context.get(PROMETHEUS) == null && !plugins.isUnclaimed(CHRONOS)) {
            context.reroute(CHRONOS);
        } else {
            context.next();
        }
    }
}
