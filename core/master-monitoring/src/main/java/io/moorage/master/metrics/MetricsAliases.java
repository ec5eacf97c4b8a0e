package io.moorage.master.metrics;

import io.moorage.master.identity.PluginDeclarations;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;
import java.util.Optional;

/** Reroutes the metrics requests of Marathon's and Chronos' clients. Access is checked at the target path. */
record MetricsAliases(MasterLoop loop, PluginHost plugins) implements Feature {
    private static final String PROMETHEUS = "/metrics/prometheus";

    @Override
    public void mount(Routes routes) {
        routes.alias(PROMETHEUS, context -> {
            context.put(PROMETHEUS, true);
            return Optional.of("/metrics");
        });
        routes.alias("/metrics", this::negotiate);
    }

    /** Chronos always sent JSON, so its collectors need not ask for it. Prometheus asks for text, and curl for anything. */
    private Optional<String> negotiate(RoutingContext context) {
        var accept =
                String.join(",", context.request().headers().getAll("accept")).toLowerCase(Locale.ROOT);
        boolean onlyJson = accept.contains("application/json") && !accept.contains("text") && !accept.contains("*/*");
        return (onlyJson || accept.isBlank()) && context.get(PROMETHEUS) == null
                ? PluginDeclarations.of(loop.published().state().decided()).plugins().stream()
                        .flatMap(declared -> declared.traits().jsonMetrics().stream())
                        .filter(path -> !plugins.isUnclaimed(path))
                        .findFirst()
                : Optional.empty();
    }
}
