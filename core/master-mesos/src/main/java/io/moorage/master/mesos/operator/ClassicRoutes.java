package io.moorage.master.mesos.operator;

import io.moorage.api.Epoch;
import io.moorage.endpoints.ClassicJson;
import io.moorage.endpoints.Gzip;
import io.moorage.endpoints.Jsonp;
import io.moorage.engine.state.Sight;
import io.moorage.master.history.ClusterHistory;
import io.moorage.master.identity.Visible;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.loop.Published;
import io.moorage.master.server.Feature;
import io.moorage.master.server.ReadBarrier;
import io.moorage.master.server.Routes;
import io.moorage.master.server.SharedRendering;
import io.moorage.master.server.SharedRendering.Rendered;
import io.moorage.master.server.SharedRendering.Writer;
import io.moorage.protocol.Consistency;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.protocol.StandbyMode;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Mesos' endpoints that are older than its operator API, each with {@code /master} before it and without. They show what is published; bodies are made
 * by two workers of their own, so that polls cost at most that much.
 */
public final class ClassicRoutes implements Feature {
    static final List<String> PREFIXES = List.of("", "/master");
    private static final int WORKERS = 2;
    private static final Set<String> WITHOUT_TASKS =
            Set.of("/quota", "/quota/{role*}", "/weights", "/maintenance/schedule", "/redirect");

    private final MasterLoop loop;
    private final Visible visible;
    private final ThisMaster master;
    private final WorkerExecutor workers;
    private final ClassicPages pages;
    private final ClassicOrders orders;

    private interface Document {
        void write(Published published, ClassicJson out) throws IOException;
    }

    /** A body that depends on what is asked for besides the path. */
    private interface Page {
        void write(Published published, Query query, ClassicJson out) throws IOException;
    }

    public ClassicRoutes(
            Vertx vertx,
            MasterLoop loop,
            Visible visible,
            OperatorCallDispatcher dispatcher,
            ThisMaster master,
            ClusterHistory clusterHistory) {
        this.loop = loop;
        this.visible = visible;
        this.master = master;
        this.workers = workers(vertx);
        this.pages = new ClassicPages(master, clusterHistory);
        this.orders = new ClassicOrders(vertx, workers, dispatcher);
        var warmUp = new StateWarmUp();
        vertx.setPeriodic(StateWarmUp.INTERVAL_MILLIS, timer -> {
            var copy = loop.standby().current();
            if (warmUp.wants(copy.state().live().taskCount())) {
                workers.executeBlocking(() -> once(copy, pages::state, false), false);
            }
        });
    }

    /** Those that all of Mesos' endpoints share. */
    public static WorkerExecutor workers(Vertx vertx) {
        return vertx.createSharedWorkerExecutor("mesos-endpoints", WORKERS);
    }

    @Override
    public void mount(Routes routes) {
        shared(routes, "/state", pages::state);
        shared(routes, "/state.json", pages::state);
        shared(routes, "/state-summary", pages::summary);
        page(routes, "/slaves", pages::agents);
        page(routes, "/slaves.json", pages::agents);
        page(routes, "/frameworks", pages::frameworks);
        page(routes, "/frameworks.json", pages::frameworks);
        page(routes, "/tasks", pages::tasks);
        page(routes, "/tasks.json", pages::tasks);
        shared(routes, "/roles", pages::roles);
        shared(routes, "/roles.json", pages::roles);
        shared(routes, "/quota", pages::quota, Map.of(HttpMethod.POST, orders.setQuota()));
        leading(routes, "/quota/{role*}", Map.of(HttpMethod.DELETE, orders.removeQuota()));
        shared(routes, "/weights", pages::weights, Map.of(HttpMethod.PUT, orders.weights()));
        shared(routes, "/maintenance/schedule", pages::schedule, Map.of(HttpMethod.POST, orders.schedule()));
        shared(routes, "/maintenance/status", pages::maintenance);
        posts(routes, "/machine/down", orders.machinesDown());
        posts(routes, "/machine/up", orders.machinesUp());
        posts(routes, "/teardown", orders.tearDown());
        posts(routes, "/reserve", orders.reserve());
        posts(routes, "/unreserve", orders.unreserve());
        posts(routes, "/create-volumes", orders.createVolumes());
        posts(routes, "/destroy-volumes", orders.destroyVolumes());
        routes.add(
                ofProcess("/metrics/snapshot", Permission.MESOS_READ_ENDPOINT),
                gets(context -> answer(context, gzip -> untagged(pages::metrics, gzip))));
        for (var prefix : PREFIXES) {
            routes.add(
                    ofProcess(prefix + "/version", Permission.PUBLIC),
                    gets(context -> answer(context, body(pages::version))));
            routes.add(ofProcess(prefix + "/flags", Permission.MESOS_READ_ENDPOINT), gets(this::flags));
        }
        leading(routes, "/redirect", Permission.PUBLIC, Map.of(HttpMethod.GET, this::redirect));
        routes.add(ofProcess("/master/health", Permission.PUBLIC), gets(context -> MesosAnswers.done(context, 200)));
    }

    private void flags(RoutingContext context) {
        if (visible.sight(context).flags()) {
            answer(context, body(pages::flags));
        } else {
            MesosAnswers.forbidden(context);
        }
    }

    private void posts(Routes routes, String path, Handler<RoutingContext> order) {
        leading(routes, path, Map.of(HttpMethod.POST, order));
    }

    private void shared(Routes routes, String path, Document document) {
        shared(routes, path, document, Map.of());
    }

    /** To the leader, which is this master. */
    private void redirect(RoutingContext context) {
        context.response().putHeader("location", "//%s:%d".formatted(master.hostname(), master.port()));
        MesosAnswers.done(context, 307);
    }

    /** One that everybody sees alike, and orders at the same path. */
    private void shared(
            Routes routes, String path, Document document, Map<HttpMethod, Handler<RoutingContext>> orders) {
        var plain = new SharedRendering(loop::published, writer(document));
        var zipped = new SharedRendering(loop::published, gzipped(writer(document)));
        var handlers = new HashMap<>(orders);
        handlers.put(HttpMethod.GET, context -> {
            var asked = visible.unfiltered(context);
            var sight = visible.sight(context);
            unlessKnown(context, asked, gzip -> (gzip ? zipped : plain).of(asked, sight));
        });
        leading(routes, path, handlers);
    }

    /** Who may see all and sends the tag of what they have gets no body until something has changed. */
    private void unlessKnown(RoutingContext context, Published asked, Body body) {
        if (visible.all(context) && tag(asked).equals(context.request().getHeader("if-none-match"))) {
            context.response().setStatusCode(304).putHeader("etag", tag(asked)).end();
        } else {
            answer(context, body);
        }
    }

    /** Of all that was decided until then. */
    private static String tag(Published shown) {
        return "W/\"%d-%d\"".formatted(shown.epoch().map(Epoch::term).orElse(0L), shown.sequence());
    }

    private void page(Routes routes, String path, Page page) {
        leading(routes, path, Map.of(HttpMethod.GET, context -> {
            var query = Query.of(context.queryParams());
            var shown = visible.to(context);
            unlessKnown(
                    context, shown, gzip -> once(shown, (published, out) -> page.write(published, query, out), gzip));
        }));
    }

    /** Declares a path that describes this process and not the cluster, so that a standby serves it too. */
    static Operation<?, ?> ofProcess(String path, Permission permission) {
        return Operation.external(Operation.ANY_METHOD, path, permission)
                .onStandby(StandbyMode.LOCAL)
                .returns();
    }

    /** As in Mesos, a path at which something can be changed is in the read-write realm for every method. */
    private void leading(Routes routes, String path, Map<HttpMethod, Handler<RoutingContext>> handlers) {
        boolean readOnly = handlers.keySet().equals(Set.of(HttpMethod.GET));
        leading(routes, path, readOnly ? Permission.MESOS_READ : Permission.MESOS_WRITE, handlers);
    }

    private void leading(
            Routes routes, String path, Permission permission, Map<HttpMethod, Handler<RoutingContext>> handlers) {
        var judged = byMethod(handlers);
        var barrier = new ReadBarrier(loop, MesosAnswers::later);
        var content = WITHOUT_TASKS.contains(path) ? Consistency.DECISIONS : Consistency.TASKS;
        for (var prefix : PREFIXES) {
            var operation = Operation.external(Operation.ANY_METHOD, prefix + path, permission);
            routes.add(operation.onStandby(StandbyMode.REDIRECT).returns(), context -> {
                if (!loop.published().leads()) {
                    MesosAnswers.later(context, "No leader elected");
                } else if (context.request().method().equals(HttpMethod.GET) && handlers.containsKey(HttpMethod.GET)) {
                    barrier.pass(context, content, () -> judged.handle(context));
                } else {
                    judged.handle(context);
                }
            });
        }
    }

    private static Handler<RoutingContext> gets(Handler<RoutingContext> handler) {
        return byMethod(Map.of(HttpMethod.GET, handler));
    }

    private static Handler<RoutingContext> byMethod(Map<HttpMethod, Handler<RoutingContext>> handlers) {
        return context -> {
            var handler = handlers.get(context.request().method());
            if (handler == null) {
                MesosAnswers.notThisMethod(context, handlers.keySet());
                return;
            }
            try {
                handler.handle(context);
            } catch (IllegalArgumentException refused) {
                MesosAnswers.refuse(context, 400, String.valueOf(refused.getMessage()));
            }
        };
    }

    private interface Fixed {
        void write(ClassicJson out) throws IOException;
    }

    private Body body(Fixed fixed) {
        return gzip -> untagged((published, out) -> fixed.write(out), gzip);
    }

    /** Of something that changes, or does not, whatever is decided. */
    private Rendered untagged(Document document, boolean gzip) {
        return new Rendered(
                Published.NOTHING, once(loop.published(), document, gzip).body());
    }

    /** What is answered; made on a worker. */
    private interface Body {
        Rendered make(boolean gzip);
    }

    private static Writer writer(Document document) {
        return (published, bytes) -> {
            try (var out = new ClassicJson(bytes)) {
                document.write(published, out);
            }
        };
    }

    private static Rendered once(Published shown, Document document, boolean gzip) {
        var writer = writer(document);
        return new Rendered(shown, SharedRendering.render(shown, gzip ? gzipped(writer) : writer, 0));
    }

    private void answer(RoutingContext context, Body body) {
        var refused = Jsonp.refusal(context.request());
        if (refused.isPresent()) {
            MesosAnswers.refuse(context, refused.get());
            return;
        }
        boolean gzip = Gzip.wanted(context.request()) && !Jsonp.asked(context.request());
        workers.executeBlocking(() -> body.make(gzip), false)
                .onSuccess(made -> {
                    if (made.published().leads() && made.published().sight() == Sight.ALL) {
                        context.response().putHeader("etag", tag(made.published()));
                    }
                    if (gzip) {
                        context.response().putHeader("content-encoding", "gzip");
                    }
                    Jsonp.answer(context.request(), made.body());
                })
                .onFailure(context::fail);
    }

    private static SharedRendering.Writer gzipped(SharedRendering.Writer plain) {
        return (published, bytes) -> {
            try (var zipped = Gzip.into(bytes)) {
                plain.write(published, zipped);
            }
        };
    }
}
