package io.moorage.master.server;

import io.moorage.master.server.Routes.Route;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.moorage.protocol.StandbyMode;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the Vert.x router that selects the route of a request and hands both to the {@link RequestPipeline}. */
public final class RouterBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(RouterBuilder.class);
    private static final String SELECTED = "server.selected";

    /** An unknown path is authenticated like its neighbors. Outside the native API, a plugin of the leader may serve it. */
    private static final List<Route> UNKNOWN_PATHS = List.of(
            rejecting(404, Operation.ROOT + "/peer/{rest*}", Permission.MASTER, StandbyMode.LOCAL),
            rejecting(404, Operation.ROOT + "/{rest*}", Permission.READ, StandbyMode.FORWARD),
            rejecting(404, "/{rest*}", Permission.PUBLIC, StandbyMode.FORWARD));

    private final Routes routes;
    private final RequestPipeline pipeline;
    private final Router router;
    private final Map<Integer, Handler<RoutingContext>> errorHandlers = Map.of(
            400,
            context -> fail(context, 400, "The request is malformed."),
            404,
            this::notFound,
            405,
            context -> fail(context, 405, "Method not allowed for this path."),
            500,
            RouterBuilder::failed);

    /** Mounts the features. Vert.x tries paths in order, so the busy ones come first. */
    public RouterBuilder(MasterContext master, Standby standby, List<Feature> features) {
        routes = new Routes(master);
        features.stream()
                .sorted(Comparator.comparing(feature -> !feature.isBusy()))
                .forEach(feature -> feature.mount(routes));
        pipeline =
                new RequestPipeline(master, standby, routes.stateCopy, new ReadBarrier(master.loop(), Answers::later));
        router = Router.router(master.vertx());
    }

    public List<Operation<?, ?>> operations() {
        return routes.routes.stream().<Operation<?, ?>>map(Route::operation).toList();
    }

    /** Throws {@link IllegalStateException} if an included route has no operation. */
    public Router build(HttpConfig config) throws IOException {
        router.route().failureHandler(this::failAudited);
        router.head()
                .handler(context ->
                        context.reroute(HttpMethod.GET, context.request().uri()));
        routes.aliases.forEach((path, target) -> router.get(path)
                .handler(context -> target.apply(context).ifPresentOrElse(context::reroute, context::next)));
        router.route().handler(pipeline.standby().lateWrites()::dropAbandoned);
        router.route().handler(new ForeignNames(config)::handle);
        router.route().handler(new ForeignPages()::handle);
        routes.claimedPaths.ifPresent(paths -> router.route()
                .handler(context ->
                        paths.find(context).ifPresentOrElse(route -> pipeline.serve(context, route), context::next)));
        var byPattern = routes.routes.stream()
                .sorted(Comparator.comparingInt(
                        route -> generality(route.operation().path())))
                .collect(Collectors.groupingBy(
                        route -> pattern(route.operation()), LinkedHashMap::new, Collectors.toList()));
        byPattern.forEach((pattern, ofPath) -> addPath(ofPath, byPattern.getOrDefault(pattern + "/*", List.of())));
        routes.inclusions.forEach(this::include);
        UNKNOWN_PATHS.forEach(route -> addPath(List.of(route), List.of()));
        errorHandlers.forEach(router::errorHandler);
        return router;
    }

    private static int generality(String path) {
        return path.endsWith("*}") ? 2 : path.contains("{") ? 1 : 0;
    }

    private static String pattern(Operation<?, ?> operation) {
        return operation.path().replaceAll("\\{\\w+\\*}", "*").replaceAll("\\{(\\w+)}", ":$1");
    }

    /**
     * One Vert.x route serves all methods of a path, so that a wrong method is authenticated and forwarded too.
     *
     * @param below the routes of {@code PATH/{rest*}}, which also match the path itself, with an empty rest
     */
    private void addPath(List<Route> ofPath, List<Route> below) {
        var byMethod = new HashMap<String, Route>();
        ofPath.forEach(route -> byMethod.put(route.operation().method(), route));
        var first = ofPath.getFirst().operation();
        var access = first.permission().scheme() == Permission.Scheme.NATIVE ? Permission.READ : first.permission();
        var otherMethods =
                byMethod.getOrDefault(Operation.ANY_METHOD, rejecting(405, first.path(), access, first.standby()));
        below.forEach(route -> byMethod.putIfAbsent(route.operation().method(), route));
        router.route(pattern(first)).handler(context -> {
            if (context.get(SELECTED) != null) {
                context.fail(404);
                return;
            }
            context.put(SELECTED, true);
            pipeline.serve(
                    context, byMethod.getOrDefault(context.request().method().name(), otherMethods));
        });
    }

    private void include(Routes.Inclusion inclusion) {
        var patterns =
                inclusion.operations().stream().map(RouterBuilder::pattern).toList();
        int before = router.getRoutes().size();
        inclusion.mount().accept(router);
        router.getRoutes().stream()
                .skip(before)
                .map(route -> String.valueOf(route.getPath()))
                .forEach(path -> {
                    if (patterns.stream()
                            .noneMatch(pattern -> pattern.endsWith("*")
                                    ? path.startsWith(pattern.replace("*", ""))
                                    : path.equals(pattern))) {
                        throw new IllegalStateException("Route '%s' has no permission.".formatted(path));
                    }
                });
    }

    private static Route rejecting(int status, String path, Permission permission, StandbyMode standby) {
        var operation =
                Operation.external(Operation.ANY_METHOD, path, permission).onStandby(standby);
        return new Route(operation.returns(), context -> context.fail(status));
    }

    /** Clients take 404 to mean that an app was deleted, so it is sent only when all claimed paths are known. */
    private void notFound(RoutingContext context) {
        var path = String.valueOf(context.request().path());
        if (routes.claimedPaths.map(paths -> paths.isUnclaimed(path)).orElse(true)) {
            fail(context, 404, "Path not found.");
        } else {
            fail(context, 503, "This master is starting, stopping or not the leader. Retry shortly.");
        }
    }

    private static void failed(RoutingContext context) {
        switch (context.failure()) {
            case HttpException e -> fail(context, e.status(), String.valueOf(e.getMessage()));
            case IllegalArgumentException e -> fail(context, 400, String.valueOf(e.getMessage()));
            case null, default -> {
                var request = context.request();
                LOG.error("'{} {}' failed.", request.method(), request.path(), context.failure());
                fail(context, 500, "Internal error. See the master log for details.");
            }
        }
    }

    /**
     * Handles the failure of a request whose response must wait for the audit log. An error handler cannot do that: it
     * must respond before it returns, or Vert.x does.
     */
    private void failAudited(RoutingContext context) {
        var handler = errorHandlers.get(context.statusCode());
        if (handler != null && AuditLog.isOwed(context)) {
            handler.handle(context);
        } else {
            context.next();
        }
    }

    private static void fail(RoutingContext context, int status, String message) {
        if (status == 503) {
            Answers.later(context, message);
        } else {
            Answers.refuse(context, status, message);
        }
    }
}
