package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.model.Networking;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Lists the routes of the proxy's HTTP and HTTPS ports that a workload declares. */
public final class HostRoutes {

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
        public String address() {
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
        return of(app.definition().networking(), routesByPath(app));
    }

    public static List<Route> of(Networking networking, boolean byPath) {
        var routes = new ArrayList<Route>();
        networking.served().forEach(port -> {
            var exposure = networking.exposure(port);
            var proxy = exposure.proxy();
            for (var own : byPath ? exposure.routes() : exposure.routesWithoutPaths()) {
                routes.add(new Route(
                        port,
                        own.host(),
                        own.path(),
                        own.strip(),
                        proxy.certificate(),
                        proxy.redirect(),
                        proxy.groups()));
            }
        });
        return routes;
    }

    /** Returns whether the app has paths that have no effect until it opts in. */
    public static boolean ignoresPaths(App app) {
        return !routesByPath(app)
                && app.definition().networking().ports().stream()
                        .map(Networking.Port::exposure)
                        .anyMatch(own -> !own.routes().equals(own.routesWithoutPaths()));
    }

    /** An app from before release 0.3 gets the requests for all paths of its host names, until its routes become exclusive. */
    public static boolean routesByPath(App app) {
        return app.definition().routing().exclusive()
                || (!app.createdAt().equals(Instant.EPOCH) && !app.pathsNeedOptIn());
    }
}
