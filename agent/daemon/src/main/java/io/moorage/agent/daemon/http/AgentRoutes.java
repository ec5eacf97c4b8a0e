package io.moorage.agent.daemon.http;

import io.moorage.agent.daemon.nested.ContainerCalls;
import io.moorage.endpoints.ClassicJson;
import io.moorage.endpoints.FileSteps;
import io.moorage.endpoints.Gzip;
import io.moorage.endpoints.Jsonp;
import io.moorage.endpoints.LogPlace;
import io.moorage.endpoints.OperatorCalls;
import io.moorage.endpoints.OperatorCalls.Call;
import io.moorage.endpoints.Page;
import io.moorage.endpoints.ProcessCalls;
import io.moorage.endpoints.Refused;
import io.moorage.wire.Message;
import io.moorage.wire.WireCodec;
import io.moorage.wire.WireLimits;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All that an agent answers. Bodies are made from the newest image of the agent by two threads of their own, so that neither its loop nor its link waits
 * for anybody who polls.
 */
public final class AgentRoutes {
    /** Those of executors and resource providers, of which there are none yet. */
    private static final List<String> NOT_OPERATORS = List.of("/api/v1/executor", "/api/v1/resource_provider");

    private static final Refused FORBIDDEN = new Refused(403, "403 Forbidden.");
    private static final Refused MALFORMED = new Refused(400, "The request is malformed.");
    private static final String LOG = "log";
    private static final String LOG_LEVEL = "log-level";

    private static final Logger LOGGER = LoggerFactory.getLogger(AgentRoutes.class);
    private static final int WORKERS = 2;
    /** As libprocess names its processes; some clients encode the parentheses. */
    private static final List<String> PREFIXES = List.of("", "/slave(1)", "/slave%281%29");

    private final Vertx vertx;
    private final WorkerExecutor workers;
    private final ThisAgent agent;
    private final HostView host;
    private final Views all;
    private final CallerGate gate;
    private final ContainerCalls containerCalls;
    private final Sandboxes sandboxes;
    private final LogPlace log;
    private final ProcessCalls process;
    private final WireCodec codec = new WireCodec(WireLimits.DEFAULT);

    private record Facts(ThisAgent agent) implements ProcessCalls.Facts {
        @Override
        public Map<String, String> flags() {
            return agent.settings();
        }

        @Override
        public Map<String, Double> metrics() {
            return Metrics.of(agent);
        }
    }

    /** What the agent tells somebody. */
    private record Views(AgentAnswers answers, ClassicPages pages) {
        static Views of(ThisAgent agent, HostView host, Access access) {
            var containers = new Containers(agent, host.usage());
            return new Views(new AgentAnswers(agent, containers, access), new ClassicPages(agent, containers, access));
        }
    }

    private interface Writer {
        void write(ClassicPages pages, ClassicJson out, Page page) throws IOException;
    }

    private AgentRoutes(Vertx vertx, ThisAgent agent, HostView host, CallerGate gate, ContainerCalls containerCalls) {
        this.vertx = vertx;
        this.workers = vertx.createSharedWorkerExecutor("agent-endpoints", WORKERS);
        this.agent = agent;
        this.host = host;
        this.gate = gate;
        this.containerCalls = containerCalls;
        this.all = Views.of(agent, host, Access.ALL);
        this.log = new LogPlace("slave", host.log().file());
        this.sandboxes = new Sandboxes(agent, log);
        this.process = new ProcessCalls(workers, "agent", sandboxes, host.log(), new Facts(agent));
    }

    public static Router router(
            Vertx vertx, ThisAgent agent, HostView host, CallerGate gate, ContainerCalls containerCalls) {
        return new AgentRoutes(vertx, agent, host, gate, containerCalls).router();
    }

    /** A path as routes are found by it: without the name of this process before it and slashes behind it, which it may have or not. */
    static String bare(String path) {
        var trimmed = path.replaceFirst("/+$", "");
        return PREFIXES.stream()
                .filter(prefix -> !prefix.isEmpty() && trimmed.startsWith(prefix + "/"))
                .findFirst()
                .map(prefix -> trimmed.substring(prefix.length()))
                .orElse(trimmed);
    }

    private Router router() {
        var router = Router.router(vertx);
        router.route().handler(gate);
        router.route().handler(this::allowed);
        page(router, "/state", ClassicPages::state);
        page(router, "/containers", ClassicPages::containers);
        page(router, "/flags", ClassicPages::flags);
        page(router, "/version", ClassicPages::version);
        page(router, "/monitor/statistics", ClassicPages::statistics);
        page(router, "/metrics/snapshot", ClassicPages::metrics);
        process.mount(router);
        var calls = new OperatorCalls(vertx, workers, "agent", new OperatorCalls.Listener() {
            @Override
            public void called(RoutingContext context, Call call) {
                answer(context, call);
            }

            @Override
            public void refused(RoutingContext context, Refused refused) {
                refused.answer(context.response());
            }
        });
        for (var prefix : PREFIXES) {
            router.route(prefix + "/health")
                    .handler(
                            context -> reading(context, () -> context.response().end()));
            for (var elsewhere : NOT_OPERATORS) {
                router.route(prefix + elsewhere + "*").handler(context -> Refused.NOT_FOUND.answer(context.response()));
            }
            // Whatever else is below it is the same to Mesos, and some clients say /api/v1/operator.
            router.route(prefix + "/api/v1*").handler(calls::read);
        }
        router.errorHandler(400, context -> MALFORMED.answer(context.response()));
        router.errorHandler(404, context -> Refused.NOT_FOUND.answer(context.response()));
        router.errorHandler(500, AgentRoutes::broken);
        return router;
    }

    /** What lists speak of by its path, and files. A path that is not named here is nobody's. */
    private void allowed(RoutingContext context) {
        var path = bare(context.normalizedPath()).replaceFirst("\\.json$", "");
        var access = Access.of(context);
        boolean may = switch (path) {
            case "/containers", "/monitor/statistics", "/metrics/snapshot", "/flags" -> access.may(path);
            case "/metrics" -> access.may(path) && access.seesAll();
            case "/logging/toggle" -> access.may(path) && access.may(LOG_LEVEL);
            case "/files/debug" -> access.sandboxes().isEmpty() && access.may(LOG);
            case "/files/browse", "/files/read", "/files/download" ->
                mayRead(access, context.request().getParam("path"));
            case "/state", "/health", "/version", "/system/stats" -> true; // the first shows each what is theirs
            default -> path.startsWith("/api/v1"); // calls are judged by their type
        };
        if (access.rights().orElse(Set.of()).contains("only-metrics")) {
            may = path.equals("/metrics") || path.equals("/metrics/snapshot");
        }
        if (may || access.equals(Access.ALL)) {
            context.next();
        } else {
            FORBIDDEN.answer(context.response());
        }
    }

    /** What is not there is not forbidden. */
    private boolean mayRead(Access access, @Nullable String path) {
        try {
            var steps = FileSteps.of(path == null ? "" : path);
            return log.find(steps).isPresent()
                    ? access.may(LOG)
                    : sandboxes.owner(steps).map(access::reads).orElse(true);
        } catch (NoSuchFileException | IllegalArgumentException none) {
            return true;
        }
    }

    private boolean mayCall(Access access, Call call) {
        return switch (call.type()) {
            case ProcessCalls.SETTING -> access.may(LOG_LEVEL);
            case "GET_FLAGS" -> access.may("/flags");
            case "GET_METRICS" -> access.may("/metrics/snapshot");
            case "LIST_FILES", "READ_FILE" ->
                mayRead(
                        access,
                        call.member().flatMap(member -> member.text("path")).orElse(""));
            default -> true;
        };
    }

    private Views views(RoutingContext context) {
        var access = Access.of(context);
        return access.seesAll() ? all : Views.of(agent.showing(access::sees), host, access);
    }

    private void page(Router router, String path, Writer writer) {
        for (var prefix : PREFIXES) {
            for (var suffix : List.of("", ".json")) {
                router.route(prefix + path + suffix)
                        .handler(context -> reading(context, () -> answer(context, writer)));
            }
        }
    }

    private static void reading(RoutingContext context, Runnable answer) {
        var request = context.request();
        if (!HttpMethod.GET.equals(request.method()) && !HttpMethod.HEAD.equals(request.method())) {
            Refused.method(request, List.of(HttpMethod.GET)).answer(request.response());
            return;
        }
        try {
            Jsonp.refusal(request).ifPresentOrElse(refused -> refused.answer(request.response()), answer);
        } catch (IllegalArgumentException malformed) {
            new Refused(400, String.valueOf(malformed.getMessage())).answer(request.response());
        }
    }

    private void answer(RoutingContext context, Writer writer) {
        // Mesos' agents have no pages and show all, as is done where nothing is said.
        var page = Page.of(context.request().params(), Integer.MAX_VALUE);
        var pages = views(context).pages();
        boolean gzip = Gzip.wanted(context.request()) && !Jsonp.asked(context.request());
        Callable<Buffer> body = () -> {
            var bytes = new ByteArrayOutputStream();
            try (var out = new ClassicJson(bytes)) {
                writer.write(pages, out, page);
            }
            return Buffer.buffer(gzip ? Gzip.compress(bytes.toByteArray()) : bytes.toByteArray());
        };
        workers.executeBlocking(body, false)
                .onSuccess(done -> {
                    if (!Unchanged.answered(context.request(), done)) {
                        if (gzip) {
                            context.response().putHeader("content-encoding", "gzip");
                        }
                        Jsonp.answer(context.request(), done);
                    }
                })
                .onFailure(context::fail);
    }

    private void answer(RoutingContext context, Call call) {
        if (!mayCall(Access.of(context), call)) {
            FORBIDDEN.answer(context.response());
        } else if (call.streamed()) {
            containerCalls.handle(context, call);
        } else if (ProcessCalls.has(call.type())) {
            process.answer(context, call, (asked, answer) -> answer.answer(asked.response()));
        } else if (AgentAnswers.has(call.type())) {

            OperatorCalls.answer(
                            workers,
                            context,
                            call.encoding(),
                            () -> Buffer.buffer(codec.encode(call.encoding(), read(context, call))))
                    .onFailure(context::fail);
        } else {
            containerCalls.handle(context, call);
        }
    }

    private Message read(RoutingContext context, Call call) {
        boolean nested = call.type().equals("GET_CONTAINERS")
                && call.member().flatMap(member -> member.flag("show_nested")).orElse(false);
        var response = views(context).answers().to(call.type(), nested);
        return nested ? containerCalls.withNested(response, Access.of(context)::sees) : response;
    }

    private static void broken(RoutingContext context) {
        if (context.failure() instanceof IllegalArgumentException) {
            MALFORMED.answer(context.response());
            return;
        }
        LOGGER.error(
                "'{} {}' failed.", context.request().method(), context.request().path(), context.failure());
        new Refused(500, "Internal error while handling the request. See the agent log for details.")
                .answer(context.response());
    }
}
