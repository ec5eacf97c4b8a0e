package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.model.ProxyLabels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Derives the routes of the proxy's HTTP and HTTPS ports from an app's labels. */
public final class HostRoutes {
    /** The label with which an app from before release 0.3, when path labels had no effect, turns them on. */
    public static final String OPT_IN = "MOORAGE_PATH_ROUTING";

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

    /** Returns whether the app has path labels that have no effect. */
    public static boolean ignoresPaths(App app) {
        return !routesByPath(app)
                && !new ProxyLabels(app.definition()).pathLabels().isEmpty();
    }

    static boolean routesByPath(App app) {
        return !app.createdAt().equals(Instant.EPOCH)
                || "true".equalsIgnoreCase(app.definition().labels().get(OPT_IN));
    }
}
