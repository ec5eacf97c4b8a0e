package io.moorage.service.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Who reaches a port of a service in the format {@code moorage: 1}. Changing it replaces no instance. In Marathon's syntax, labels
 * say the same.
 *
 * @param number on the host's network, the port of the service's name; otherwise 0
 * @param published empty if the proxies open no port, and 0 if they open an assigned one
 */
public record Exposure(int number, List<Route> routes, Optional<Integer> published, Proxy proxy) {
    public static final int PATH_LENGTH_MAX = 256;

    private static final Pattern PATH = Pattern.compile("(/(?!\\.\\.?(/|$))[\\w.~:@+=-]+)*");
    private static final Pattern LABEL = Pattern.compile(
            "HAPROXY_GROUP|MOORAGE_(PATH_ROUTING|FORMAT|\\d+_(TLS_SECRET|ACME|PROTOCOL))|HAPROXY_\\d+_(VHOST|PATH|"
                    + "HTTP_BACKEND_PROXYPASS_PATH|GROUP|MODE|ENABLED|REDIRECT_TO_HTTPS|AUTH|STICKY|BACKEND_NETWORK_ALLOWED_ACL)");

    public Exposure {
        routes = List.copyOf(routes);
    }

    /** A host name and a path. The path and the prefix to strip are empty or have no trailing slash. */
    public record Route(String host, String path, String strip) {}

    /** The field {@code proxy}. Absent text is empty. */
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
            boolean traefik) {
        public Proxy {
            allow = List.copyOf(allow);
            groups = List.copyOf(groups);
        }
    }

    /** Returns whether the proxies can route by a path that has no trailing slash. */
    public static boolean isValidPath(String path) {
        return path.length() <= PATH_LENGTH_MAX && PATH.matcher(path).matches();
    }

    /** Returns whether a label of Marathon's syntax has a field in its place. */
    public static boolean replacesLabel(String name) {
        return LABEL.matcher(name).matches();
    }

    /** Adds the labels that mean the same for the port at an index. They omit routes with a path, which they cannot express. */
    void addLabels(Map<String, String> labels, int index) {
        var haproxy = "HAPROXY_" + index + "_";
        var moorage = "MOORAGE_" + index + "_";
        if (routes.isEmpty() && published.isEmpty()) {
            labels.put(haproxy + "ENABLED", "false");
            return;
        }
        BiConsumer<String, String> add = (name, value) -> {
            if (!value.isEmpty() && !value.equals("false")) {
                labels.put(name, value);
            }
        };
        add.accept(
                haproxy + "VHOST",
                routes.stream()
                        .filter(route -> route.path().isEmpty())
                        .map(Route::host)
                        .collect(Collectors.joining(",")));
        add.accept(haproxy + "ENABLED", String.valueOf(published.isPresent() && proxy.traefik()));
        add.accept(haproxy + "MODE", proxy.http() ? "http" : "tcp");
        add.accept(haproxy + "GROUP", String.join(",", proxy.groups()));
        if (!proxy.redirect()) {
            labels.put(haproxy + "REDIRECT_TO_HTTPS", "false");
        }
        add.accept(haproxy + "BACKEND_NETWORK_ALLOWED_ACL", String.join(" ", proxy.allow()));
        add.accept(haproxy + "AUTH", proxy.login());
        add.accept(haproxy + "STICKY", String.valueOf(proxy.sticky()));
        add.accept(moorage + "TLS_SECRET", proxy.certificate());
        add.accept(moorage + "ACME", String.valueOf(proxy.acme()));
        add.accept(moorage + "PROTOCOL", proxy.http2() ? "h2c" : "");
    }
}
