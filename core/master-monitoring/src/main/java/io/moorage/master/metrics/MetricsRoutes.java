package io.moorage.master.metrics;

import io.moorage.endpoints.Gzip;
import io.moorage.endpoints.metrics.Scrape;
import io.moorage.endpoints.metrics.ServerMetrics;
import io.moorage.master.agents.AgentFiles;
import io.moorage.master.events.EventRing;
import io.moorage.master.grid.MasterGrid;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.identity.Caller;
import io.moorage.master.measurements.UsageTable;
import io.moorage.master.plugins.http.PluginFeature;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.master.volumes.named.VolumeViews;
import io.moorage.master.workloads.WorkloadCensus;
import io.moorage.master.workloads.WorkloadIndex;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.protocol.StandbyMode;
import io.moorage.protocol.api.BackupApi;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Serves the Prometheus metrics of this master and of its agents. */
public record MetricsRoutes(
        MasterContext master,
        PluginFeature plugins,
        WorkloadIndex workloads,
        AgentFiles agents,
        MasterGrid grid,
        EventRing events,
        ClusterHistory clusterHistory,
        UsageTable usage,
        LongSupplier waitingUploads,
        Supplier<BackupApi.BackupStatus> backups,
        VolumeViews volumes,
        Path dataDirectory)
        implements Feature {
    @Override
    public void mount(Routes routes) {
        routes.add(
                Operation.external("GET", "/metrics", Permission.METRICS)
                        .onStandby(StandbyMode.LOCAL)
                        .returns(),
                this::handle);
        new TaskMetricsRoute(master.vertx(), agents).mount(routes);
        new MetricsAliases(master.loop(), plugins.host()).mount(routes);
        new AgentMetricsRoutes(master.visible(), agents).mount(routes);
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
        workloads
                .count(caller)
                .compose(all -> requestContext.executeBlocking(
                        () -> collect(caller, all, heapBytes).encode(gzip), false))
                .onSuccess(body -> send(context, body))
                .onFailure(context::fail);
    }

    private Scrape collect(Caller caller, WorkloadCensus workloads, long heapBytes) {
        var scrape = new Scrape();
        var authority = master.authority();
        WorkloadMetrics.collect(scrape, workloads);
        VolumeMetrics.collect(scrape, volumes.rows(master.loop().published().state(), authority.sight(caller)));
        if (!caller.roles().isEmpty()) {
            PluginMetrics.collectForTenant(scrape, plugins.host(), authority, caller);
            return scrape;
        }
        var published = master.loop().published();
        LoopMetrics.collect(scrape, master.loop(), grid);
        ClusterMetrics.collect(scrape, published.state());
        var sight = authority.sight(caller);
        var visible = published.seenBy(sight).state();
        AllocationMetrics.collect(scrape, visible, clusterHistory);
        SharingMetrics.collect(scrape, published.state(), master.loop(), sight);
        ReclaimMetrics.collect(scrape, published.state(), visible, usage);
        ReclaimMetrics.collectEvictions(scrape, clusterHistory.evictions(), sight);
        PluginMetrics.collect(scrape, plugins.host());
        BackupMetrics.collect(scrape, backups.get());
        ServerMetrics.collect(scrape, master.version(), dataDirectory);
        scrape.gauge(
                "moorage_archive_waiting_tasks",
                "Tasks whose logs and outputs are not archived yet.",
                waitingUploads.getAsLong());
        scrape.gauge("moorage_event_streams", "Connected event stream clients.", events.followers());
        scrape.gauge(
                "moorage_plugin_requests",
                "HTTP requests waiting for a plugin response.",
                plugins.responses().count());
        scrape.gauge("moorage_heap_used_bytes", "Used heap, including garbage.", heapBytes);
        scrape.gauge(
                "moorage_heap_max_bytes", "Maximum heap.", Runtime.getRuntime().maxMemory());
        return scrape;
    }
}
