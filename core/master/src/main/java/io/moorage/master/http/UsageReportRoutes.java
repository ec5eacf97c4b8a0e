package io.moorage.master.http;

import io.moorage.engine.state.Sight;
import io.moorage.master.usage.history.UsageStore;
import io.moorage.master.usage.report.CurrentUsage;
import io.moorage.master.usage.report.UsageParameters;
import io.moorage.master.usage.report.UsageReports;
import io.moorage.master.usage.report.UsageSeries;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The routes behind {@code moor top}, {@code moor usage} and the plots. */
public final class UsageReportRoutes {
    private static final String PATH = "/moorage/v1/usage";
    private static final int THREADS = 2;

    private final NativeRoutes.Parts parts;
    private final UsageStore store;
    private final UsageReports reports;
    /** Its own threads, so that long reports delay no other request. */
    private final WorkerExecutor workers;

    private interface ReportQuery {
        UsageReports.Report run(UsageParameters parameters, Sight sight, Instant now);
    }

    public UsageReportRoutes(Vertx vertx, NativeRoutes.Parts parts, UsageStore store, UsageReports reports) {
        this.parts = parts;
        this.store = store;
        this.reports = reports;
        workers = vertx.createSharedWorkerExecutor("usage-query", THREADS);
    }

    public void mount(Router router) {
        router.get(PATH + "/top").handler(this::top);
        router.get(PATH + "/series").handler(this::series);
        router.get(PATH + "/report").handler(context -> report(context, reports::hours));
        router.get(PATH + "/oversized").handler(context -> report(context, reports::oversized));
    }

    private void top(RoutingContext context) {
        var current = new CurrentUsage(parameters(context));
        var published = parts.visible().unfiltered(context);
        var sight = parts.visible().sight(context);
        respond(
                context,
                Answers.JSON,
                () -> current.read(
                        published.seenBy(sight).state(), parts.agents().usage(), Instant.now()));
    }

    private void series(RoutingContext context) {
        var series = new UsageSeries(parameters(context), parts.visible().sight(context), Instant.now());
        if (series.permitted()) {
            respond(context, Answers.JSON, () -> series.read(store));
        } else {
            Answers.refuse(context, 403, "The usage history of an agent requires permission to view all tasks.");
        }
    }

    private void report(RoutingContext context, ReportQuery query) {
        var parameters = parameters(context);
        var sight = parts.visible().sight(context);
        boolean csv = parameters.choice("format", "json", "csv").equals("csv");
        respond(context, csv ? "text/csv; charset=utf-8" : Answers.JSON, () -> {
            var report = query.run(parameters, sight, Instant.now());
            return csv ? report.csv().get() : report.json().get();
        });
    }

    private void respond(RoutingContext context, String contentType, Supplier<Object> body) {
        if (!parts.visible().unfiltered(context).leads()) {
            Answers.later(context, "This master is not the leader.");
            return;
        }
        workers.executeBlocking(
                        () -> context.response().closed() ? "" : body.get().toString(), false)
                .onSuccess(text -> context.response()
                        .putHeader("content-type", contentType)
                        .end(text))
                .onFailure(context::fail);
    }

    private static UsageParameters parameters(RoutingContext context) {
        var query = context.queryParams();
        return new UsageParameters(query.names().stream().collect(Collectors.toMap(name -> name, query::getAll)));
    }
}
