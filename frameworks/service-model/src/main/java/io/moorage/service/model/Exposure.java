package io.moorage.service.model;

import io.moorage.api.discovery.RoutedWorkload;
import java.util.List;
import java.util.Optional;

/**
 * Who reaches a port of a service through the proxies.
 *
 * @param number on the host's network, the port of the service's name; otherwise 0
 * @param published empty if the proxies open no port, and 0 if they open the service port, whatever its number
 */
public record Exposure(int number, List<Route> routes, Optional<Integer> published, Proxy proxy, Problems problems) {
    /** That of a port that no proxy serves. */
    public static final Exposure NONE = new Exposure(0, List.of(), Optional.empty(), Proxy.plain(false), Problems.NONE);

    public Exposure {
        routes = List.copyOf(routes);
    }

    /** A host name and a path. The path and the prefix to strip are empty or have no trailing slash. */
    public record Route(String host, String path, String strip) {
        public static Route of(RoutedWorkload.Route route) {
            return new Route(route.host(), route.path(), route.strip());
        }
    }

    /**
     * What the proxies do for the port. Absent text is empty.
     *
     * @param certificate the name of a secret
     * @param allow the networks of the clients; empty for all
     * @param login {@code REALM:USER:HASH}
     * @param http whether the service port balances HTTP requests instead of connections
     */
    public record Proxy(
            String certificate,
            boolean acme,
            boolean redirect,
            List<String> allow,
            String login,
            boolean sticky,
            boolean http2,
            boolean http,
            List<String> groups,
            Traefik traefik) {
        public Proxy {
            allow = List.copyOf(allow);
            groups = List.copyOf(groups);
        }

        /** Returns whether the published port must stay closed, because nobody could ask its clients for the password. */
        public boolean hasLoginWithoutHttp() {
            return !login.isEmpty() && !http;
        }

        /** Returns the settings of a port that has none. */
        public static Proxy plain(boolean http) {
            return of(RoutedWorkload.Settings.DEFAULT, false, http, Traefik.ALWAYS);
        }

        /** Adds what only a service has to the settings of every kind. */
        public static Proxy of(RoutedWorkload.Settings shared, boolean acme, boolean http, Traefik traefik) {
            return new Proxy(
                    shared.certificate(),
                    acme,
                    shared.redirect(),
                    shared.allow(),
                    shared.login(),
                    shared.sticky(),
                    shared.http2(),
                    http,
                    shared.groups(),
                    traefik);
        }
    }

    /** When Traefik opens a published port. */
    public enum Traefik {
        NEVER,

        /** Only if its number is outside the range from which service ports are assigned. */
        IF_CHOSEN,
        ALWAYS
    }

    /**
     * The imported settings of a port that cannot be applied.
     *
     * @param unenforceable whether one of them restricts access, so that the port must get no traffic
     */
    public record Problems(boolean unenforceable, List<String> messages) {
        public static final Problems NONE = new Problems(false, List.of());

        public Problems {
            messages = List.copyOf(messages);
        }
    }

    public boolean isServed() {
        return published.isPresent() || !routes.isEmpty();
    }

    public List<String> hosts() {
        return routes.stream().map(Route::host).distinct().toList();
    }

    /** Returns one route for all paths of each host name. */
    public List<Route> routesWithoutPaths() {
        return hosts().stream().map(host -> new Route(host, "", "")).toList();
    }
}
