package io.moorage.master.http;

import io.moorage.api.FrameworkId;
import io.moorage.engine.command.Command;
import io.moorage.hosting.link.HostProtocol;
import io.moorage.link.Capabilities;
import io.moorage.master.agents.AgentEntrance;
import io.moorage.master.agents.AgentLinks;
import io.moorage.master.agents.Enrolment;
import io.moorage.master.changes.RecentChanges;
import io.moorage.master.grid.MasterGrid;
import io.moorage.master.identity.Caller;
import io.moorage.master.identity.Gate;
import io.moorage.master.identity.TokenIssuer;
import io.moorage.master.identity.Visible;
import io.moorage.master.lists.WorkloadIndex;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.plugins.HostLinks;
import io.moorage.master.plugins.PluginHost;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.security.cert.CertificateException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The table of the routes that are the master's own. */
public final class NativeRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(NativeRoutes.class);
    private static final String ROOT = "/moorage/v1";

    private final Vertx vertx;
    private final Parts parts;
    private final StateRoute state;
    private final FileRoutes files;
    private final EventArchive archive;

    /** What the routes stand on. */
    public record Parts(
            ForeignNames names,
            Optional<Standby> standby,
            Supplier<JsonObject> masters,
            MasterLoop loop,
            AgentLinks agents,
            AgentEntrance entrance,
            Optional<Enrolment> enrolment,
            PluginHost plugins,
            HostLinks hosts,
            EventRing events,
            RecentChanges changes,
            WorkloadIndex workloads,
            MasterGrid grid,
            StandbyReads reads,
            PendingResponses responses,
            PendingTickets tickets,
            Readiness readiness,
            AuditLog audit,
            Gate gate,
            TokenIssuer issuer,
            Visible visible,
            Set<String> excluded,
            String version) {}

    private NativeRoutes(Vertx vertx, Parts parts) {
        this.vertx = vertx;
        this.parts = parts;
        this.state = new StateRoute(vertx, parts.visible()::sight, parts.loop()::readable, parts.excluded());
        this.archive = new EventArchive(parts.grid());
        this.files = new FileRoutes(
                vertx, parts.loop(), parts.agents().files(), parts.visible().authority());
    }

    /**
     * All routes, the plugins' too.
     *
     * @param first mounts those that are asked thousands of times a second, for routes are tried one after the other
     */
    public static Router router(Vertx vertx, Parts parts, Consumer<Router> first) {
        return new NativeRoutes(vertx, parts).router(first);
    }

    /** Whoever wants only the head is answered as everybody, and the body is not sent. */
    private static void asGet(RoutingContext context) {
        context.reroute(HttpMethod.GET, context.request().uri());
    }

    private Router router(Consumer<Router> first) {
        var router = Router.router(vertx);
        router.head().handler(NativeRoutes::asGet);
        new MetricsAliases(parts.plugins()).mount(router);
        router.route().handler(parts.names()::handle);
        router.route().handler(new ForeignPages()::handle);
        router.route().handler(parts.reads()::handle);
        parts.standby().ifPresent(standby -> router.route().handler(standby::handle));
        parts.gate().mount(router);
        first.accept(router);
        router.route()
                .handler(new PluginRoutes(
                        vertx,
                        parts.loop(),
                        parts.plugins(),
                        parts.responses(),
                        parts.audit(),
                        parts.changes(),
                        parts.visible().authority(),
                        !parts.gate().mayChange(Caller.ANYBODY))::handle);
        router.route(ROOT + "/*").handler(parts.audit()::follow);
        router.route(ROOT + "/*").handler(NativeReads.guard(parts.loop()));
        WebPage.load()
                .ifPresentOrElse(
                        page -> page.mount(router), () -> router.get("/").handler(this::index));
        router.get("/health").handler(context -> Answers.json(context, 200, new JsonObject()));
        router.get(ROOT + "/agent").handler(this::agent);
        router.get(HostProtocol.PATH).handler(this::schedulerHost);
        router.get(ROOT + "/ready").handler(this::ready);
        router.get(ROOT + "/version").handler(this::version);
        router.get(ROOT + "/openapi.json").handler(new OpenApiRoute(parts.version())::handle);
        new HostedPlugins(vertx, parts.loop(), parts.plugins(), parts.visible().authority())
                .mount(router, ROOT + "/plugins");
        router.get(ROOT + "/workloads")
                .handler(new WorkloadKindsRoute(parts.plugins(), parts.visible().authority())::handle);
        new RoleRoutes(vertx, parts.visible(), parts.tickets()).mount(router, ROOT);
        new TokenRoutes(vertx, parts.loop(), parts.issuer(), parts.visible(), parts.tickets())
                .mount(router, ROOT + "/tokens");
        parts.enrolment()
                .ifPresent(enrolment -> new ClusterRoutes(
                                vertx, parts.loop(), parts.entrance(), enrolment, InstantSource.system())
                        .mount(router, ROOT + "/cluster"));
        router.get(ROOT + "/access")
                .handler(new AccessRoute(parts.loop(), parts.visible().authority(), parts.gate())::handle);
        new ExecRoutes(vertx, parts).mount(router, ROOT);
        new ExplainRoutes(parts.tickets()).mount(router, ROOT + "/explain");
        new AgentRoutes(vertx, parts.visible(), parts.tickets()).mount(router, ROOT);
        new MaintenanceRoutes(vertx, parts.visible(), parts.tickets()).mount(router, ROOT);
        router.get(ROOT + "/state").handler(state::handle);
        router.get(ROOT + "/events").handler(this::events);
        router.get(ROOT + "/usage/tasks")
                .handler(new UsageRoute(parts.visible(), parts.agents().usage())::handle);
        router.get(ROOT + "/grid").handler(this::grid);
        router.get(ROOT + "/masters").handler(this::masters);
        router.get(ROOT + "/allocator").handler(this::allocator);
        router.delete(ROOT + "/frameworks/:id").handler(this::tearDown);
        router.get(ROOT + "/tasks/:frameworkId/:taskId/files").handler(files::list);
        router.get(ROOT + "/tasks/:frameworkId/:taskId/file").handler(files::read);
        router.errorHandler(400, context -> fail(context, 400, "The request is malformed."));
        router.errorHandler(404, this::notFound);
        router.errorHandler(405, context -> fail(context, 405, "Method not allowed for this path."));
        router.errorHandler(500, this::broken);
        return router;
    }

    /** Clients take 404 to mean that an app was deleted, so it is sent only when all plugins' paths are known. */
    private void notFound(RoutingContext context) {
        if (parts.plugins().isUnclaimed(String.valueOf(context.request().path()))) {
            fail(context, 404, "Path not found.");
        } else {
            context.response().putHeader("retry-after", "1");
            fail(context, 503, "This master is starting, stopping or not the leader. Retry shortly.");
        }
    }

    /** Whoever handles errors answers before it returns, or Vert.x does. */
    private static void fail(RoutingContext context, int status, String sentence) {
        AuditLog.message(context, sentence);
        Answers.message(context.response(), status, sentence);
    }

    /** What the records of the API refuse is the caller's mistake; all else is ours. */
    private void broken(RoutingContext context) {
        if (context.failure() instanceof IllegalArgumentException refused) {
            fail(context, 400, String.valueOf(refused.getMessage()));
            return;
        }
        LOG.error(
                "'{} {}' failed.", context.request().method(), context.request().path(), context.failure());
        fail(context, 500, "Internal error. See the master log for details.");
    }

    private void index(RoutingContext context) {
        var links = new JsonObject();
        for (var name : new String[] {
            "state",
            "ready",
            "plugins",
            "masters",
            "agents",
            "quota",
            "weights",
            "allocator",
            "events",
            "grid",
            "version"
        }) {
            links.put(name, ROOT + "/" + name);
        }
        links.put("health", "/health").put("metrics", "/metrics");
        Answers.json(
                context,
                200,
                new JsonObject()
                        .put("name", "Moorage")
                        .put("version", parts.version())
                        .put("links", links));
    }

    /** Who decides who is offered what. */
    private void allocator(RoutingContext context) {
        var json = new JsonObject();
        parts.plugins()
                .allocator()
                .ifPresentOrElse(
                        chosen -> {
                            var dropped = new JsonObject();
                            chosen.dropped().forEach((fault, rows) -> dropped.put(fault.name(), rows));
                            json.put("name", chosen.name())
                                    .put("version", chosen.version())
                                    .put("state", chosen.state().name())
                                    .put("reason", chosen.reason())
                                    .put("plans", chosen.plans())
                                    .put("offers", chosen.offers())
                                    .put("cut", chosen.cut())
                                    .put("dropped", dropped)
                                    .put("failures", chosen.failures());
                        },
                        () -> json.put("name", "drf").put("state", "RUNNING"));
        Answers.json(context, 200, json);
    }

    private void agent(RoutingContext context) {
        Optional<String> identity;
        try {
            identity = parts.entrance().enter(context.request());
        } catch (CertificateException refused) {
            LOG.info(
                    "Rejected the agent at {}: {}",
                    context.request().remoteAddress().hostAddress(),
                    refused.getMessage());
            Answers.message(context.response(), 403, String.valueOf(refused.getMessage()));
            return;
        }
        webSocket(
                context,
                "agent",
                parts.agents().open(),
                socket -> parts.agents().accept(socket, identity));
    }

    private void schedulerHost(RoutingContext context) {
        webSocket(context, "scheduler host", parts.hosts().open(), parts.hosts()::accept);
    }

    private static void webSocket(RoutingContext context, String who, boolean open, Consumer<ServerWebSocket> accept) {
        var request = context.request();
        if (!"websocket".equalsIgnoreCase(request.getHeader("upgrade"))) {
            Answers.message(
                    request.response(), 400, "This path only accepts %s connections over WebSocket.".formatted(who));
        } else if (!open) {
            Answers.later(
                    request.response(),
                    "This master is not the leader, or has reached its %s connection limit.".formatted(who));
        } else {
            request.toWebSocket()
                    .onSuccess(accept::accept)
                    .onFailure(error -> LOG.debug("WebSocket upgrade failed.", error));
        }
    }

    private void ready(RoutingContext context) {
        var missing = parts.readiness().missing();
        if (missing.isEmpty()) {
            var ready = new JsonObject().put("ready", true);
            parts.readiness().leader().ifPresent(leader -> ready.put("leader", leader));
            Answers.json(context, 200, ready);
            return;
        }
        context.response().putHeader("retry-after", "1");
        Answers.json(
                context,
                503,
                new JsonObject()
                        .put("ready", false)
                        .put("missing", new JsonArray(missing))
                        .put("message", "Not ready: " + String.join("; ", missing)));
    }

    private void version(RoutingContext context) {
        Answers.json(
                context,
                200,
                new JsonObject().put("version", parts.version()).put("capabilities", List.copyOf(Capabilities.MASTER)));
    }

    private void events(RoutingContext context) {
        var resume = Sequence.parse(context.request().getHeader("last-event-id"));
        var seen = new SeenChanges(
                () -> parts.loop().readable().state(), parts.visible().sight(context));
        EventStream.open(vertx, parts.events(), archive, context.response(), seen, resume);
    }

    private void grid(RoutingContext context) {
        parts.grid()
                .status()
                .whenComplete((status, error) -> context.vertx().runOnContext(nothing -> {
                    if (error == null) {
                        Answers.json(context, 200, GridJson.of(status));
                    } else {
                        Answers.later(context, "The grid is not responding.");
                    }
                }));
    }

    private void masters(RoutingContext context) {
        if (parts.loop().published().leads()) {
            Answers.json(context, 200, parts.masters().get());
        } else {
            Answers.later(context, "No leader is elected.");
        }
    }

    private void tearDown(RoutingContext context) {
        var id = new FrameworkId(context.pathParam("id"));
        parts.tickets().submit(context, ticket -> new Command.TearDownFramework(ticket, id));
    }
}
