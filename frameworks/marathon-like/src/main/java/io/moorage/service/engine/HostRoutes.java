package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.model.Exposure;
import io.moorage.service.model.ProxyLabels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the routes of the proxy's HTTP and HTTPS ports from an app's labels. */
public final class HostRoutes {
    /** The label that makes invalid paths and conflicts errors, and turns on the paths of an app from before release 0.3. */
    public static final String OPT_IN = "MOORAGE_PATH_ROUTING";

    private static final int ROUTES_MAX = 1_000;

    private HostRoutes() {}

    /**
     * The requests for one host name and path that a port gets. Paths have no trailing slash.
     *
     * @param path empty for all paths
     * @param strip the prefix that the proxy removes; empty for none
     * @param tlsSecret empty for none
     */
    public record Route(
            int port, String host, String path, String strip, String tlsSecret, boolean redirect, List<String> groups) {
        String address() {
            return host + path;
        }

        /** Routes in different groups are meant for different proxies. */
        boolean collidesWith(Route other) {
            return host.equals(other.host)
                    && path.equals(other.path)
                    && (groups.isEmpty() || other.groups.isEmpty() || !Collections.disjoint(groups, other.groups));
        }

        /** Returns whether the host name alone describes the route. */
        public boolean plain() {
            return path.isEmpty() && strip.isEmpty() && tlsSecret.isEmpty() && !redirect;
        }
    }

    public static List<Route> of(App app) {
        var labels = new ProxyLabels(app.definition());
        boolean byPath = routesByPath(app);
        var routes = new ArrayList<Route>();
        labels.served().forEach(port -> {
            if (labels.exposure(port).isPresent()) {
                labels.exposure(port)
                        .get()
                        .routes()
                        .forEach(own -> routes.add(new Route(
                                port,
                                own.host(),
                                own.path(),
                                own.strip(),
                                labels.tlsSecret(port),
                                labels.redirects(port),
                                labels.groups(port))));
                return;
            }
            for (var host : labels.hosts(port)) {
                for (var path : byPath ? labels.paths(port) : List.of("")) {
                    var strip = byPath ? labels.strippedPath(port) : "";
                    routes.add(new Route(
                            port,
                            host,
                            path,
                            strip,
                            labels.tlsSecret(port),
                            labels.redirects(port),
                            labels.groups(port)));
                }
            }
        });
        return routes;
    }

    /** Returns whether the app has valid path labels that have no effect until it opts in. */
    public static boolean ignoresPaths(App app) {
        return !routesByPath(app)
                && !new ProxyLabels(app.definition()).pathLabels().isEmpty()
                && pathProblem(app).isEmpty();
    }

    /** Returns why the proxy cannot use the app's path labels. */
    public static Optional<String> pathProblem(App app) {
        var labels = new ProxyLabels(app.definition());
        if (labels.pathLabels().isEmpty()) {
            return Optional.empty();
        }
        long routes = labels.served()
                .mapToLong(port ->
                        (long) labels.hosts(port).size() * labels.paths(port).size())
                .sum();
        if (routes > ROUTES_MAX) {
            return Optional.of("The app has %d pairs of host name and path (limit %d).".formatted(routes, ROUTES_MAX));
        }
        return labels.served()
                .filter(port -> !labels.hosts(port).isEmpty())
                .boxed()
                .flatMap(port -> Stream.concat(labels.paths(port).stream(), Stream.of(labels.strippedPath(port)))
                        .filter(path -> !Exposure.isValidPath(path))
                        .map(path ->
                                "Invalid path '%.60s' for port %d. Start with '/', and use up to %d letters, digits and '_.~:@+=-/' without empty, '.' or '..' segments."
                                        .formatted(path, port, Exposure.PATH_LENGTH_MAX)))
                .findFirst();
    }

    static boolean optsIn(App app) {
        return app.definition().isNative()
                || "true".equalsIgnoreCase(app.definition().labels().get(OPT_IN));
    }

    public static boolean routesByPath(App app) {
        return optsIn(app)
                || (!app.createdAt().equals(Instant.EPOCH)
                        && !app.pathsNeedOptIn()
                        && pathProblem(app).isEmpty());
    }
}
