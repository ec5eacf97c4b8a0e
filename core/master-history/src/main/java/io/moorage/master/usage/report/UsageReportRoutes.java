package io.moorage.master.usage.report;

import io.moorage.engine.state.Sight;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.PluginDeclarations;
import io.moorage.master.measurements.UsageTable;
import io.moorage.master.parts.Parts;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.master.usage.EvictionLog;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.protocol.api.SharingApi;
import io.moorage.protocol.api.TaskApi;
import io.moorage.protocol.api.UsageApi;
import io.moorage.protocol.json.RecordWriter;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.WorkerExecutor;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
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
    private final Parts.Source workloads;
    private final Set<String> excluded;
    /** Its own threads, so that long reports delay no other request. */
    private final WorkerExecutor workers;

    private interface ReportQuery {
        UsageReports.Report run(UsageParameters parameters, Sight sight, Instant now);
    }

    public UsageReportRoutes(
            MasterContext master,
            UsageTable table,
            EvictionLog evictions,
            UsageStore store,
            UsageReports reports,
            Parts.Source workloads) {
        excluded = master.loop().config().allocation().fairShareExcluded();
        this.master = master;
        this.table = table;
        this.evictions = evictions;
        this.store = store;
        this.reports = reports;
        this.workloads = workloads;
        workers = master.vertx().createSharedWorkerExecutor("usage-query", THREADS);
    }

    @Override
    public void mount(Routes routes) {
        routes.add(UsageApi.LIST_CURRENT_USAGE, withParameters(this::top));
        routes.add(UsageApi.LIST_EVICTIONS, withParameters(this::evictions));
        routes.add(UsageApi.GET_SAVINGS, withParameters(this::savings));
        routes.add(UsageApi.GET_USAGE_SERIES, withParameters(this::series));
        routes.add(SharingApi.GET_SHARE_HISTORY, withParameters(this::shares));
        routes.add(UsageApi.GET_USAGE_REPORT, withParameters((context, read) -> report(context, read, reports::hours)));
        routes.add(
                UsageApi.LIST_OVERSIZED_REQUESTS,
                withParameters((context, read) -> report(context, read, reports::oversized)));
        routes.read(TaskApi.LIST_TASK_USAGE, new UsageRoute(table)::read);
    }

    private void top(RoutingContext context, UsageParameters parameters) {
        var current = new CurrentUsage(parameters);
        var published = master.visible().unfiltered(context);
        var sight = master.visible().sight(context);
        respond(
                context,
                Answers.JSON,
                () -> current.read(published.seenBy(sight).state(), table, evictions, sight, Instant.now()));
    }

    private void evictions(RoutingContext context, UsageParameters parameters) {
        var request = new RecentEvictions(parameters);
        var sight = master.visible().sight(context);
        respond(context, Answers.JSON, () -> request.read(evictions, sight));
    }

    private void savings(RoutingContext context, UsageParameters parameters) {
        var sight = master.visible().sight(context);
        respond(context, Answers.JSON, () -> reports.savings(parameters, evictions, sight, Instant.now()));
    }

    private void series(RoutingContext context, UsageParameters parameters) {
        var series = new UsageSeries(parameters, master.visible().sight(context), Instant.now());
        if (series.permitted()) {
            respond(context, Answers.JSON, () -> series.read(store));
        } else {
            Answers.refuse(context, 403, "The usage history of an agent requires permission to view all tasks.");
        }
    }

    private void shares(RoutingContext context, UsageParameters parameters) {
        var series = new ShareSeries(parameters, master.visible().sight(context), excluded, Instant.now());
        respond(context, Answers.JSON, () -> RecordWriter.write(series.read(store)));
    }

    private void report(RoutingContext context, UsageParameters parameters, ReportQuery query) {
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

    /** Asks the plugins first if the request names an owner. */
    private Handler<RoutingContext> withParameters(BiConsumer<RoutingContext, UsageParameters> route) {
        return context -> {
            var owner = Optional.ofNullable(context.queryParams().get(Parts.PARAMETER));
            var caller = Caller.of(context);
            Future<Optional<Parts>> parts = owner.isEmpty()
                    ? Future.succeededFuture(Optional.empty())
                    : master.vertx().executeBlocking(() -> workloads.parts(caller, owner), false);
            parts.andThen(found -> {
                        if (found.succeeded()) {
                            route.accept(context, parameters(context, found.result()));
                        }
                    })
                    .onFailure(context::fail);
        };
    }

    private UsageParameters parameters(RoutingContext context, Optional<Parts> parts) {
        var query = context.queryParams();
        return new UsageParameters(
                query.names().stream().collect(Collectors.toMap(name -> name, query::getAll)),
                PluginDeclarations.of(master.loop().published().state().decided())
                        .withSteps(),
                parts);
    }
}
