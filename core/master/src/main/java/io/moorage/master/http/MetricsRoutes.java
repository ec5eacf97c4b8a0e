package io.moorage.master.http;

import io.moorage.endpoints.metrics.Scrape;
import io.moorage.endpoints.metrics.ServerMetrics;
import io.moorage.master.history.Chronicle;
import io.moorage.master.identity.Caller;
import io.moorage.master.lists.WorkloadRow;
import io.moorage.master.metrics.AllocationMetrics;
import io.moorage.master.metrics.ClusterMetrics;
import io.moorage.master.metrics.LoopMetrics;
import io.moorage.master.metrics.PluginMetrics;
import io.moorage.master.metrics.WorkloadMetrics;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.Path;
import java.util.List;

/** Serves the Prometheus metrics of this master and of its agents. */
public record MetricsRoutes(NativeRoutes.Parts parts, Chronicle chronicle, Path dataDirectory) {
    public void mount(Router router) {
        router.get("/metrics").handler(this::handle);
        new AgentMetricsRoutes(parts.visible(), parts.agents().files()).mount(router);
    }

    /** Sends metrics, which must be compressed if {@link Gzip#wanted}. */
    static void send(RoutingContext context, byte[] body) {
        if (Gzip.wanted(context.request())) {
            context.response().putHeader("content-encoding", "gzip");
        }
        context.response().putHeader("content-type", Scrape.CONTENT_TYPE).end(Buffer.buffer(body));
    }

    private void handle(RoutingContext context) {
        // Read first, so that it excludes the garbage of this scrape.
        long heapBytes =
                Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        var caller = Caller.of(context);
        boolean gzip = Gzip.wanted(context.request());
        var requestContext = context.vertx().getOrCreateContext();
        parts.workloads()
                .read(caller)
                .compose(workloads -> requestContext.executeBlocking(
                        () -> collect(caller, workloads.rows(), heapBytes).encode(gzip), false))
                .onSuccess(body -> send(context, body))
                .onFailure(context::fail);
    }

    private Scrape collect(Caller caller, List<WorkloadRow> workloads, long heapBytes) {
        var scrape = new Scrape();
        var authority = parts.visible().authority();
        WorkloadMetrics.collect(scrape, workloads);
        if (!caller.roles().isEmpty()) {
            PluginMetrics.collectForTenant(scrape, parts.plugins(), authority, caller);
            return scrape;
        }
        var published = parts.loop().published();
        LoopMetrics.collect(scrape, parts.loop(), parts.grid());
        ClusterMetrics.collect(scrape, published.state());
        AllocationMetrics.collect(
                scrape, published.seenBy(authority.sight(caller)).state(), chronicle);
        PluginMetrics.collect(scrape, parts.plugins());
        ServerMetrics.collect(scrape, parts.version(), dataDirectory);
        scrape.gauge(
                "moorage_event_streams",
                "Connected event stream clients.",
                parts.events().followers());
        scrape.gauge(
                "moorage_plugin_requests",
                "HTTP requests waiting for a plugin response.",
                parts.responses().count());
        scrape.gauge("moorage_heap_used_bytes", "Used heap, including garbage.", heapBytes);
        scrape.gauge(
                "moorage_heap_max_bytes", "Maximum heap.", Runtime.getRuntime().maxMemory());
        return scrape;
    }
}
