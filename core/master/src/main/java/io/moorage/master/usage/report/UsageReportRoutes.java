package io.moorage.master.usage.report;

import io.moorage.engine.state.Sight;
import io.moorage.master.identity.PluginDeclarations;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.master.usage.EvictionLog;
import io.moorage.master.usage.UsageTable;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.protocol.api.SharingApi;
import io.moorage.protocol.api.TaskApi;
import io.moorage.protocol.api.UsageApi;
import io.moorage.protocol.json.RecordWriter;
import io.vertx.core.WorkerExecutor;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The routes behind {@code moor top}, {@code moor usage} and the plots. */
public final class UsageReportRoutes implements Feature {
    private static final int THREADS = 2;

    private final MasterContext master;
    private final UsageTable table;
    private final EvictionLog evictions;
    private final UsageStore store;
    private final UsageReports reports;
    private final Set<String> excluded;
    /** Its own threads, so that long reports delay no other request. */
    private final WorkerExecutor workers;

    private interface ReportQuery {
        UsageReports.Report run(UsageParameters parameters, Sight sight, Instant now);
    }

    public UsageReportRoutes(
            MasterContext master, UsageTable table, EvictionLog evictions, UsageStore store, UsageReports reports) {
        excluded = master.loop().config().allocation().fairShareExcluded();
        this.master = master;
        this.table = table;
        this.evictions = evictions;
        this.store = store;
        this.reports = reports;
        workers = master.vertx().createSharedWorkerExecutor("usage-query", THREADS);
    }

    @Override
    public void mount(Routes routes) {
        routes.add(UsageApi.LIST_CURRENT_USAGE, this::top);
        routes.add(UsageApi.LIST_EVICTIONS, this::evictions);
        routes.add(UsageApi.GET_SAVINGS, this::savings);
        routes.add(UsageApi.GET_USAGE_SERIES, this::series);
        routes.add(SharingApi.GET_SHARE_HISTORY, this::shares);
        routes.add(UsageApi.GET_USAGE_REPORT, context -> report(context, reports::hours));
        routes.add(UsageApi.LIST_OVERSIZED_REQUESTS, context -> report(context, reports::oversized));
        routes.read(TaskApi.LIST_TASK_USAGE, new UsageRoute(table)::read);
    }

    private void top(RoutingContext context) {
        var current = new CurrentUsage(parameters(context));
        var published = master.visible().unfiltered(context);
        var sight = master.visible().sight(context);
        respond(
                context,
                Answers.JSON,
                () -> current.read(published.seenBy(sight).state(), table, evictions, sight, Instant.now()));
    }

    private void evictions(RoutingContext context) {
        var request = new RecentEvictions(parameters(context));
        var sight = master.visible().sight(context);
        respond(context, Answers.JSON, () -> request.read(evictions, sight));
    }

    private void savings(RoutingContext context) {
        var parameters = parameters(context);
        var sight = master.visible().sight(context);
        respond(context, Answers.JSON, () -> reports.savings(parameters, evictions, sight, Instant.now()));
    }

    private void series(RoutingContext context) {
        var series = new UsageSeries(parameters(context), master.visible().sight(context), Instant.now());
        if (series.permitted()) {
            respond(context, Answers.JSON, () -> series.read(store));
        } else {
            Answers.refuse(context, 403, "The usage history of an agent requires permission to view all tasks.");
        }
    }

    private void shares(RoutingContext context) {
        var series = new ShareSeries(parameters(context), master.visible().sight(context), excluded, Instant.now());
        respond(context, Answers.JSON, () -> RecordWriter.write(series.read(store)));
    }

    private void report(RoutingContext context, ReportQuery query) {
        var parameters = parameters(context);
        var sight = master.visible().sight(context);
        boolean csv = parameters.choice("format", "json", "csv").equals("csv");
        respond(context, csv ? "text/csv; charset=utf-8" : Answers.JSON, () -> {
            var report = query.run(parameters, sight, Instant.now());
            return csv ? report.csv().get() : report.json().get();
        });
    }

    private void respond(RoutingContext context, String contentType, Supplier<Object> body) {
        workers.executeBlocking(
                        () -> context.response().closed() ? "" : body.get().toString(), false)
                .onSuccess(text -> context.response()
                        .putHeader("content-type", contentType)
                        .end(text))
                .onFailure(context::fail);
    }

    private UsageParameters parameters(RoutingContext context) {
        var query = context.queryParams();
        return new UsageParameters(
                query.names().stream().collect(Collectors.toMap(name -> name, query::getAll)),
                PluginDeclarations.of(master.loop().published().state().decided())
                        .withSteps());
    }
}
