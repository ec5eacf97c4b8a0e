package io.moorage.service.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.discovery.ServiceHostName;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines of {@code moor describe} about the addresses that other tasks get for an app or pod. */
public final class PublishedAddresses {
    private static final int SHOWN_MAX = 4;

    private PublishedAddresses() {}

    /** Prints labelled lines for a response of {@code /v2/discovery/apps/ID}. */
    public static void print(JsonNode discovery, boolean asleep, BiConsumer<String, String> field) {
        var published = discovery.path("published");
        boolean confined = discovery.at("/protection/ownNetwork").asBoolean();
        boolean otherPorts = confined || published.path("otherPorts").asBoolean();
        if (otherPorts
                || published
                        .path("ports")
                        .valueStream()
                        .anyMatch(port -> !port.path("stablePorts").isEmpty())) {
            field.accept(
                    "name", ServiceHostName.of(discovery.path("id").asText()).orElse("none; the ID is too long"));
        }
        for (var port : published.path("ports")) {
            var stable = String.join(", ", ProxyRoutes.texts(port.path("stablePorts")));
            var name = "%s %s".formatted(port.path("name").asText(), stable).strip();
            field.accept(
                    "addresses",
                    (name.isEmpty() ? "" : name + " -> ")
                            + (asleep ? "none while it sleeps" : addresses(port.path("addresses"))));
        }
        if (!published.path("visibleTo").isEmpty()) {
            field.accept("visible to", String.join(", ", ProxyRoutes.texts(published.path("visibleTo"))));
        }
        var protection = discovery.path("protection");
        if (protection.isObject()) {
            field.accept("protected", "by the launch policy; connections from other tenants and from hosts time out");
        }
        if (otherPorts) {
            field.accept(
                    "other ports",
                    "TCP is open by name to the service's team and the roles that 'visibleTo' names"
                            + (confined ? "; UDP is closed" : ""));
        }
        if (!protection.path("metricsPorts").isEmpty()) {
            field.accept("monitoring", monitoring(protection));
        }
    }

    private static String monitoring(JsonNode protection) {
        var ports = String.join(", ", ProxyRoutes.texts(protection.path("metricsPorts")));
        var clients = Stream.concat(
                        ProxyRoutes.texts(protection.path("monitoringRoles")).stream()
                                .map("role '%s'"::formatted),
                        ProxyRoutes.texts(protection.path("monitoringAddresses")).stream())
                .collect(Collectors.joining(", "));
        return clients.isEmpty()
                ? "not admitted to %s; an operator can add 'monitoring_roles' to 'protect_services'".formatted(ports)
                : "%s may connect to %s".formatted(clients, ports);
    }

    private static String addresses(JsonNode all) {
        if (all.isEmpty()) {
            return "no healthy instance";
        }
        var shown = all.valueStream()
                .limit(SHOWN_MAX)
                .map(one -> one.path("host").asText() + ":" + one.path("port").asInt())
                .collect(Collectors.joining(", "));
        return all.size() > SHOWN_MAX ? "%s and %d more".formatted(shown, all.size() - SHOWN_MAX) : shown;
    }
}
