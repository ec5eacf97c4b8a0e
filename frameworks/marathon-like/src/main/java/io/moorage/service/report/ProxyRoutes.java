package io.moorage.service.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The lines of {@code moor describe} about the routes and certificates of an app or pod at the proxy. */
public final class ProxyRoutes {
    private ProxyRoutes() {}

    /** Prints labelled lines for a response of {@code /v2/discovery/apps/ID}. */
    public static void print(JsonNode service, BiConsumer<String, String> field) {
        for (var port : service.path("ports")) {
            var addresses = new ArrayList<String>();
            if (port.path("servicePort").asInt() != 0) {
                addresses.add("service port " + port.path("servicePort").asInt());
            }
            if (port.path("routes").isEmpty()) {
                port.path("hosts").forEach(host -> addresses.add("host " + host.asText()));
            }
            port.path("routes").forEach(route -> addresses.add(route(route)));
            if (!addresses.isEmpty()) {
                var allowed = String.join(" ", texts(port.path("allowed")));
                field.accept(
                        "proxy",
                        String.join(", ", addresses)
                                + (allowed.isEmpty() ? "" : "; only for " + allowed)
                                + (port.has("login") ? "; with a password" : ""));
            }
        }
        service.path("udpPorts").forEach(port -> field.accept("proxy", "UDP service port " + port.path("servicePort")));
        texts(service.path("urls")).forEach(url -> field.accept("URL", url));
        warnings(service).forEach(warning -> field.accept("proxy", warning));
    }

    public static boolean usesCertificates(JsonNode service) {
        return service.findValuesAsText("tlsSecret").stream().anyMatch(name -> !name.isEmpty())
                || service.path("automaticHosts").asBoolean();
    }

    /** Prints where the running proxies serve a service. */
    public static void printUrls(JsonNode service, Consumer<String> out) {
        texts(service.path("urls")).forEach(url -> out.accept("Public URL: " + url));
    }

    /** Prints the ports that a service in the format {@code moorage: 1} publishes. */
    public static void printPorts(JsonNode service, Consumer<String> out) {
        Stream.concat(
                        service.path("ports")
                                .valueStream()
                                .map(port -> port.path("servicePort").asText("0")),
                        service.path("udpPorts").valueStream().map(port -> port.path("servicePort") + "/udp"))
                .filter(port -> !port.equals("0"))
                .forEach(port -> out.accept("Published on port %s of 'moor proxy'.".formatted(port)));
    }

    /** Returns the routes and labels of a service that have no effect. */
    public static List<String> warnings(JsonNode service) {
        var warnings = new ArrayList<>(texts(service.path("routeConflicts")));
        warnings.addAll(texts(service.path("labelWarnings")));
        if (service.path("pathLabelsIgnored").asBoolean()) {
            warnings.add("path labels have no effect until you add the label MOORAGE_PATH_ROUTING=true");
        }
        return warnings;
    }

    private static String route(JsonNode route) {
        var notes = new ArrayList<String>();
        if (!route.path("strip").asText().isEmpty()) {
            notes.add("strips " + route.path("strip").asText());
        }
        if (route.path("redirect").asBoolean()
                && !route.path("tlsSecret").asText().isEmpty()) {
            notes.add("redirects to HTTPS");
        }
        var address = "host " + route.path("host").asText() + route.path("path").asText();
        return notes.isEmpty() ? address : "%s (%s)".formatted(address, String.join("; ", notes));
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
