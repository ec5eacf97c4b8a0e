package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.Requester;
import io.moorage.service.discovery.CatalogEntry.Backend;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.service.model.Exposure;
import java.util.List;
import java.util.stream.IntStream;

/** Writes the ports of a catalog entry: the one description of the routes that all proxies read. Defaults are left out. */
record PortJson(CatalogEntry entry, CatalogReader reader, Requester caller) {
    void write(ObjectNode json) {
        json.put("role", entry.role().value());
        if (entry.routes().stream().anyMatch(route -> !route.tlsSecret().isEmpty())) {
            caller.rules(entry.role())
                    .map(rules -> rules.lists().getOrDefault("proxy_hosts", List.of()))
                    .orElse(List.of("*"))
                    .forEach(json.putArray("grantedHosts")::add);
        }
        json.putArray("ports");
        int[] ports =
                entry.ports().filter(index -> reader.gets(entry, index, caller)).toArray();
        CatalogEntry.Backends backends =
                ports.length == 0 ? index -> List.of() : entry.backends().get();
        IntStream.of(ports).forEach(index -> {
            var port = entry.networking().ports().get(index);
            var written = json.withArrayProperty(port.isServed() ? "ports" : "udpPorts")
                    .addObject()
                    .put("index", index)
                    .put("servicePort", reader.servicePort(entry.networking(), index));
            writeSettings(written, port.exposure().proxy());
            // It keeps its routes without instances, so that no other route gets its requests.
            writeBackends(written, port.exposure().problems().unenforceable() ? List.of() : backends.ofPort(index));
            writeRoutes(written, reader.routes(entry, index, caller));
        });
        if (reader.traefik()) {
            addDefaults(json);
        }
    }

    private static void writeSettings(ObjectNode json, Exposure.Proxy proxy) {
        json.put("http", proxy.http());
        proxy.groups().forEach(json.putArray("groups")::add);
        proxy.allow().forEach(network -> json.withArrayProperty("allowed").add(network));
        if (!proxy.login().isEmpty()) {
            json.put("login", proxy.login());
        }
        putIfTrue(json, "sticky", proxy.sticky());
        putIfTrue(json, "http2", proxy.http2());
        putIfTrue(json, "acme", proxy.acme());
    }

    private void writeBackends(ObjectNode json, List<Backend> backends) {
        long canaries = backends.stream().filter(Backend::canary).count();
        long others = backends.size() - canaries;
        var share = entry.routing().canaryPercent().filter(any -> canaries > 0 && others > 0);
        share.ifPresent(percent -> backends.stream()
                .filter(Backend::canary)
                .map(Backend::key)
                .forEach(json.putObject("canary").put("percent", percent).putArray("keys")::add));
        var list = json.putArray("backends");
        for (var backend : backends) {
            var written = list.addObject()
                    .put("key", backend.key())
                    .put("host", backend.host())
                    .put("port", backend.port());
            if (!backend.release().isEmpty()) {
                written.put("release", backend.release());
            }
            putIfTrue(written, "http2", backend.http2());
            if (reader.traefik()) {
                // For PreviousRelease: its 'moor ingress' does not read 'canary'.
                written.put(
                        "weight",
                        share.map(percent -> backend.canary() ? percent * others : (100 - percent) * canaries)
                                .orElse(1L));
            }
        }
    }

    /** Only whole host names are in {@code hosts}, so that a proxy without path routing sends a port no other paths. */
    private void writeRoutes(ObjectNode json, List<Route> routes) {
        var hosts = json.putArray("hosts");
        routes.stream().filter(route -> route.path().isEmpty()).forEach(route -> hosts.add(route.host()));
        if (reader.traefik() || !routes.stream().allMatch(Route::plain)) {
            var written = json.putArray("routes");
            routes.forEach(route -> written.addObject()
                    .put("host", route.host())
                    .put("path", route.path())
                    .put("strip", route.strip())
                    .put("tlsSecret", route.tlsSecret())
                    .put("redirect", route.redirect()));
        }
    }

    /** For PreviousRelease: its {@code moor ingress} rejects a catalog without these fields, or without {@code routes}. */
    private static void addDefaults(ObjectNode json) {
        json.withArrayProperty("grantedHosts");
        for (var port : json.path("ports")) {
            ((ObjectNode) port).put("login", port.path("login").asText()).withArrayProperty("allowed");
        }
    }

    private static void putIfTrue(ObjectNode json, String field, boolean value) {
        if (value) {
            json.put(field, true);
        }
    }
}
