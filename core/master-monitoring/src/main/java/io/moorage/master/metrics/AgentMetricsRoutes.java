package io.moorage.master.metrics;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.endpoints.Gzip;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.agents.AgentFiles;
import io.moorage.master.identity.Visible;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.MetricsApi;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.zip.GZIPInputStream;

/** Lists agents for Prometheus' service discovery, and relays their metrics over the agent link. */
record AgentMetricsRoutes(Visible visible, AgentFiles agents) implements Feature {
    private static final String META = "__meta_moorage_";
    private static final int TEXT_BYTES_MAX = 32 << 20;

    @Override
    public void mount(Routes routes) {
        routes.add(MetricsApi.LIST_PROMETHEUS_TARGETS, this::targets);
        routes.add(MetricsApi.GET_AGENT_METRICS, this::relay);
    }

    private void targets(RoutingContext context) {
        var state = visible.unfiltered(context).state();
        context.vertx()
                .executeBlocking(
                        () -> new JsonArray(state.agents().stream()
                                        .map(AgentMetricsRoutes::target)
                                        .toList())
                                .toBuffer(),
                        false)
                .onSuccess(body -> context.response()
                        .putHeader("content-type", Answers.JSON)
                        .end(body))
                .onFailure(context::fail);
    }

    private static JsonObject target(LiveAgent agent) {
        var info = agent.info();
        var host = info.ip().contains(":") ? "[" + info.ip() + "]" : info.ip();
        var labels = JsonObject.of(META + "agent_id", agent.id().value(), META + "hostname", info.hostname());
        return JsonObject.of("targets", JsonArray.of(host + ":" + info.port()), "labels", labels);
    }

    private void relay(RoutingContext context) {
        var id = new AgentId(context.pathParam("agentId"));
        var agent = visible.unfiltered(context).state().agent(id);
        if (agent.isEmpty()) {
            Answers.refuse(context, 404, "Agent '%s' is not registered.".formatted(id.value()));
        } else if (!agent.get().connected()) {
            Answers.later(context, "Agent '%s' is not connected.".formatted(id.value()));
        } else {
            Future.fromCompletionStage(
                            agents.metrics(id).toCompletionStage(),
                            context.vertx().getOrCreateContext())
                    .compose(content -> content.error().isEmpty()
                            ? body(context, content.data())
                            : Future.<byte[]>failedFuture(content.error()))
                    .onSuccess(body -> MetricsRoutes.send(context, body))
                    .onFailure(error -> Answers.later(context, String.valueOf(error.getMessage())));
        }
    }

    /** Prometheus accepts gzip, so its scrapes cost the master no decoding. */
    private static Future<byte[]> body(RoutingContext context, Blob gzipped) {
        return Gzip.wanted(context.request())
                ? Future.succeededFuture(gzipped.toBytes())
                : context.vertx().executeBlocking(() -> inflate(gzipped));
    }

    static byte[] inflate(Blob gzipped) throws IOException {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(gzipped.toBytes()))) {
            var text = in.readNBytes(TEXT_BYTES_MAX);
            if (in.read() >= 0) {
                throw new IOException("The agent's metrics are too large. Request them with 'Accept-Encoding: gzip'.");
            }
            return text;
        }
    }
}
