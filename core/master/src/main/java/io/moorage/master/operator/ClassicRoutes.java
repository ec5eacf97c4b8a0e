package io.moorage.master.operator;

import io.moorage.api.Epoch;
import io.moorage.endpoints.Jsonp;
import io.moorage.engine.state.Sight;
import io.moorage.master.history.Chronicle;
import io.moorage.master.http.Gzip;
import io.moorage.master.http.ReadBarrier;
import io.moorage.master.http.SharedRendering;
import io.moorage.master.http.SharedRendering.Rendered;
import io.moorage.master.http.SharedRendering.Writer;
import io.moorage.master.identity.Visible;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.loop.Published;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Mesos' endpoints that are older than its operator API, each with {@code /master} before it and without. They show what is published; bodies are made
 * by two workers of their own, so that polls cost at most that much.
 */
public final class ClassicRoutes {
    static final List<String> PREFIXES = List.of("", "/master");
    private static final int WORKERS = 2;
    private static final Set<String> WITHOUT_TASKS =
            Set.of("/quota", "/quota/*", "/weights", "/maintenance/schedule", "/redirect");

    private final MasterLoop loop;
    private final Visible visible;
    private final ThisMaster master;
    private final WorkerExecutor workers;
    private final ClassicPages pages;
    private final ClassicOrders orders;

    /** A body that depends on what is asked for besides the path. */
    private interface Page {
        void write(Published published, Query query, OutputStream bytes) throws IOException;
    }

    public ClassicRoutes(
            Vertx vertx, MasterLoop loop, Visible visible, OrderDesk desk, ThisMaster master, Chronicle chronicle) {
        this.loop = loop;
        this.visible = visible;
        this.master = master;
        this.workers = workers(vertx);
        this.pages = new ClassicPages(master, chronicle);
        this.orders = new ClassicOrders(vertx, workers, desk);
    }

    /** Those that all of Mesos' endpoints share. */
    public static WorkerExecutor workers(Vertx vertx) {
        return vertx.createSharedWorkerExecutor("mesos-endpoints", WORKERS);
    }

    public void mount(Router router) {
        shared(router, "/state", pages::state);
        shared(router, "/state.json", pages::state);
        shared(router, "/state-summary", pages::summary);
        page(router, "/slaves", pages::agents);
        page(router, "/slaves.json", pages::agents);
        page(router, "/frameworks", pages::frameworks);
        page(router, "/frameworks.json", pages::frameworks);
        page(router, "/tasks", pages::tasks);
        page(router, "/tasks.json", pages::tasks);
        shared(router, "/roles", pages::roles);
        shared(router, "/roles.json", pages::roles);
        shared(router, "/quota", pages::quota, Map.of(HttpMethod.POST, orders.setQuota()));
        leading(router, "/quota/*", Map.of(HttpMethod.DELETE, orders.removeQuota()));
        shared(router, "/weights", pages::weights, Map.of(HttpMethod.PUT, orders.weights()));
        shared(router, "/maintenance/schedule", pages::schedule, Map.of(HttpMethod.POST, orders.schedule()));
        shared(router, "/maintenance/status", pages::maintenance);
        posts(router, "/machine/down", orders.machinesDown());
        posts(router, "/machine/up", orders.machinesUp());
        posts(router, "/teardown", orders.tearDown());
        posts(router, "/reserve", orders.reserve());
        posts(router, "/unreserve", orders.unreserve());
        posts(router, "/create-volumes", orders.createVolumes());
        posts(router, "/destroy-volumes", orders.destroyVolumes());
        router.route("/metrics/snapshot")
                .handler(gets(context -> answer(context, gzip -> untagged(pages::metrics, gzip))));
        for (var prefix : PREFIXES) {
            router.route(prefix + "/version").handler(gets(context -> answer(context, body(pages::version))));
            router.route(prefix + "/flags").handler(gets(this::flags));
        }
        leading(router, "/redirect", Map.of(HttpMethod.GET, this::redirect));
        router.route("/master/health").handler(gets(context -> MesosAnswers.done(context, 200)));
    }

    private void flags(RoutingContext context) {
        if (visible.sight(context).flags()) {
            answer(context, body(pages::flags));
        } else {
            MesosAnswers.forbidden(context);
        }
    }

    private void posts(Router router, String path, Handler<RoutingContext> order) {
        leading(router, path, Map.of(HttpMethod.POST, order));
    }

    private void shared(Router router, String path, Writer writer) {
        shared(router, path, writer, Map.of());
    }

    /** To the leader, which is this master. */
    private void redirect(RoutingContext context) {
        context.response().putHeader("location", "//%s:%d".formatted(master.hostname(), master.port()));
        MesosAnswers.done(context, 307);
    }

    /** One that everybody sees alike, and orders at the same path. */
    private void shared(Router router, String path, Writer writer, Map<HttpMethod, Handler<RoutingContext>> orders) {
        var plain = new SharedRendering(loop::published, writer);
        var zipped = new SharedRendering(loop::published, Gzip.of(writer));
        var handlers = new HashMap<>(orders);
        handlers.put(HttpMethod.GET, context -> {
            var asked = visible.unfiltered(context);
            var sight = visible.sight(context);
            unlessKnown(context, asked, gzip -> (gzip ? zipped : plain).of(asked, sight));
        });
        leading(router, path, handlers);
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

    private void page(Router router, String path, Page page) {
        leading(router, path, Map.of(HttpMethod.GET, context -> {
            var query = Query.of(context.queryParams());
            var shown = visible.to(context);
            unlessKnown(
                    context,
                    shown,
                    gzip -> once(shown, (published, bytes) -> page.write(published, query, bytes), gzip));
        }));
    }

    private void leading(Router router, String path, Map<HttpMethod, Handler<RoutingContext>> handlers) {
        var judged = byMethod(handlers);
        var barrier = new ReadBarrier(loop, MesosAnswers::later);
        var content = WITHOUT_TASKS.contains(path) ? ReadBarrier.Content.DECISIONS : ReadBarrier.Content.TASKS;
        for (var prefix : PREFIXES) {
            router.route(prefix + path).handler(context -> {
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
        void write(OutputStream bytes) throws IOException;
    }

    private Body body(Fixed fixed) {
        return gzip -> untagged((published, bytes) -> fixed.write(bytes), gzip);
    }

    /** Of something that changes, or does not, whatever is decided. */
    private Rendered untagged(Writer writer, boolean gzip) {
        return new Rendered(
                Published.NOTHING, once(loop.published(), writer, gzip).body());
    }

    /** What is answered; made on a worker. */
    private interface Body {
        Rendered make(boolean gzip);
    }

    private static Rendered once(Published shown, Writer writer, boolean gzip) {
        return new Rendered(shown, SharedRendering.render(shown, gzip ? Gzip.of(writer) : writer, 0));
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
}
