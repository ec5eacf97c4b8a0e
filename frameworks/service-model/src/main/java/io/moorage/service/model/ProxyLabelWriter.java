package io.moorage.service.model;

import static io.moorage.service.model.ProxyLabelReader.haproxy;
import static io.moorage.service.model.ProxyLabelReader.moorage;

import io.moorage.framework.model.Syntax;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the labels with which Marathon's routes show the exposure of ports, so that marathon-lb serves them. */
public final class ProxyLabelWriter {
    private static final Pattern LABEL = Pattern.compile(
            "HAPROXY_GROUP|MOORAGE_(PATH_ROUTING|FORMAT|\\d+_(TLS_SECRET|ACME|PROTOCOL))|HAPROXY_\\d+_(VHOST|PATH|"
                    + "HTTP_BACKEND_PROXYPASS_PATH|GROUP|MODE|ENABLED|REDIRECT_TO_HTTPS|AUTH|STICKY|BACKEND_NETWORK_ALLOWED_ACL)");

    private ProxyLabelWriter() {}

    /** Returns whether the format {@code moorage: 1} has a field in place of a label. */
    public static boolean hasField(String label) {
        return LABEL.matcher(label).matches();
    }

    /** Returns all labels of an app. An imported one has them as they were written. */
    static SortedMap<String, String> labels(AppDefinition app) {
        if (Syntax.of(app.spec()) == Syntax.IMPORTED) {
            return app.labels();
        }
        var all = new TreeMap<>(app.labels());
        app.routing()
                .canaryPercent()
                .ifPresent(percent -> all.put(ProxyLabelReader.CANARY_PERCENT, percent.toString()));
        for (int i = 0; i < app.networking().ports().size(); i++) {
            add(all, i, app.networking().ports().get(i).exposure());
        }
        return all;
    }

    /** Omits routes with a path, which the labels cannot express. */
    private static void add(Map<String, String> labels, int index, Exposure exposure) {
        if (!exposure.isServed()) {
            labels.put(haproxy(index, "ENABLED"), "false");
            return;
        }
        BiConsumer<String, String> add = (name, value) -> {
            if (!value.isEmpty() && !value.equals("false")) {
                labels.put(name, value);
            }
        };
        var proxy = exposure.proxy();
        add.accept(
                haproxy(index, "VHOST"),
                exposure.routes().stream()
                        .filter(route -> route.path().isEmpty())
                        .map(Exposure.Route::host)
                        .collect(Collectors.joining(",")));
        add.accept(
                haproxy(index, "ENABLED"),
                String.valueOf(exposure.published().isPresent() && proxy.traefik() == Exposure.Traefik.ALWAYS));
        add.accept(haproxy(index, "MODE"), proxy.http() ? "http" : "tcp");
        add.accept(haproxy(index, "GROUP"), String.join(",", proxy.groups()));
        if (!proxy.redirect()) {
            labels.put(haproxy(index, "REDIRECT_TO_HTTPS"), "false");
        }
        add.accept(haproxy(index, "BACKEND_NETWORK_ALLOWED_ACL"), String.join(" ", proxy.allow()));
        add.accept(haproxy(index, "AUTH"), proxy.login());
        add.accept(haproxy(index, "STICKY"), String.valueOf(proxy.sticky()));
        add.accept(moorage(index, "TLS_SECRET"), proxy.certificate());
        add.accept(moorage(index, "ACME"), String.valueOf(proxy.acme()));
        add.accept(moorage(index, "PROTOCOL"), proxy.http2() ? "h2c" : "");
    }
}
