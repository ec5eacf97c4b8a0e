package io.moorage.service.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import io.moorage.workload.spec.ContainerReader;
import io.moorage.workload.spec.NetworkSpec;
import io.moorage.workload.spec.SpecLimits;
import io.moorage.workload.spec.SpecWriter;
import java.util.List;
import java.util.Locale;

/**
 * Rewrites what app files of many years hold into today's form: {@code ports}, {@code uris}, {@code ipAddress},
 * {@code container.docker.network} and {@code container.docker.portMappings}. Fields that Marathon only ever put out are dropped,
 * so that what it once answered can be sent back.
 */
final class DeprecatedForms {
    private static final List<String> ONLY_EVER_OUTPUT = List.of(
            "version",
            "versionInfo",
            "deployments",
            "tasks",
            "tasksStaged",
            "tasksRunning",
            "tasksHealthy",
            "tasksUnhealthy",
            "lastTaskFailure",
            "taskStats",
            "readinessCheckResults",
            "residency",
            "moorage.explain");

    private DeprecatedForms() {}

    static ObjectNode rewrite(ObjectNode given, Problems problems) {
        var app = given.deepCopy();
        app.remove(ONLY_EVER_OUTPUT);
        app.properties().removeIf(entry -> entry.getValue().isNull());
        rewriteUris(app, problems);
        rewriteDocker(app, problems);
        rewriteIpAddress(app, problems);
        rewritePorts(app, problems);
        return app;
    }

    private static void rewriteUris(ObjectNode app, Problems problems) {
        var uris = app.remove("uris");
        if (uris == null || (app.has("fetch") && !app.get("fetch").isArray())) {
            return;
        }
        var fetch = app.withArrayProperty("fetch");
        var listed = fetch.findValuesAsText("uri");
        for (var uri : new Cursor(JsonText.object().set("uris", uris), problems)
                .texts("uris", SpecLimits.URIS_MAX, AppLimits.VALUE_LENGTH_MAX)) {
            if (!listed.contains(uri)) {
                fetch.addObject().put("uri", uri);
            }
        }
    }

    private static void rewriteDocker(ObjectNode app, Problems problems) {
        if (!(app.path("container") instanceof ObjectNode container)
                || !(container.path("docker") instanceof ObjectNode docker)) {
            return;
        }
        var network = docker.remove("network");
        if (network != null && network.isTextual()) {
            rewriteNetwork(app, network.textValue(), problems);
        }
        var mappings = docker.remove("portMappings");
        if (mappings instanceof ArrayNode && !mappings.isEmpty()) {
            if (container.path("portMappings").isArray()
                    && !container.path("portMappings").isEmpty()
                    && !container.get("portMappings").equals(mappings)) {
                problems.value(
                        "/container/docker/portMappings",
                        "Conflicts with container.portMappings. Specify port mappings only in container.portMappings.");
            }
            container.set("portMappings", mappings);
        }
    }

    private static void rewriteNetwork(ObjectNode app, String network, Problems problems) {
        var mode = switch (network.toUpperCase(Locale.ROOT)) {
            case "HOST" -> "host";
            case "BRIDGE" -> "container/bridge";
            case "USER" -> "container";
            default -> "";
        };
        if (mode.isEmpty()) {
            problems.value(
                    "/container/docker/network",
                    "'%s' is not supported; choose HOST, BRIDGE or USER.",
                    Cursor.shorten(network));
            return;
        }
        if (!mode.equals("container")) {
            app.remove("ipAddress"); // Docker's network mode takes precedence.
        }
        var networks = app.path("networks");
        if (networks.isArray() && !networks.isEmpty()) {
            if (!networks.path(0).path("mode").asText("container").equalsIgnoreCase(mode)) {
                problems.value(
                        "/networks",
                        "Conflicts with container.docker.network (%s). Specify only one of them.",
                        network);
            }
        } else {
            app.putArray("networks").addObject().put("mode", mode);
        }
    }

    private static void rewriteIpAddress(ObjectNode app, Problems problems) {
        var given = new Cursor(app, problems)
                .object("ipAddress")
                .filter(address -> !address.node().isEmpty());
        app.remove("ipAddress");
        if (given.isEmpty()) {
            return;
        }
        var address = given.get();
        if (!app.path("networks").isEmpty()
                && (app.get("networks").size() > 1
                        || !app.at("/networks/0").equals(JsonText.object().put("mode", "container")))) {
            address.invalid("Conflicts with networks. Specify only one of them.");
        }
        var labels = address.textByName("labels", SpecLimits.NETWORK_LABELS_MAX);
        SpecWriter.network(app, NetworkSpec.of(List.of(ContainerReader.namedNetwork(address, "networkName", labels))));
        var ports = address.object("discovery")
                .map(discovery -> discovery.objects("ports", AppLimits.PORTS_MAX))
                .orElse(List.of());
        if (!ports.isEmpty()
                && app.at("/container/portMappings").isEmpty()
                && (!app.has("container") || app.get("container").isObject())) {
            var mappings = app.withObjectProperty("container").putArray("portMappings");
            for (var port : ports) {
                int number = port.integer("number", 0, 0, AppLimits.PORT_MAX);
                mappings.add(((ObjectNode) port.node())
                        .retain("name", "protocol", "labels")
                        .put("containerPort", number));
            }
        }
    }

    /** The old list wins only where the new one is absent; where both are, their numbers must agree. */
    private static void rewritePorts(ObjectNode app, Problems problems) {
        var ports = app.remove("ports");
        if (ports == null) {
            return;
        }
        if (!ports.isArray()) {
            problems.type("/ports", "error.expected.jsarray");
            return;
        }
        var definitions = app.path("portDefinitions");
        if (definitions.isArray()) {
            if (!mapsPorts(app) && !sameNumbers(ports, definitions)) {
                problems.value("/ports", "Must list the same ports as portDefinitions. Specify only portDefinitions.");
            }
            return;
        }
        var made = app.putArray("portDefinitions");
        for (int i = 0; i < ports.size(); i++) {
            var definition = made.addObject();
            definition.set("port", ports.get(i));
            if (i == 0) {
                definition.put("name", "default");
            }
        }
    }

    static boolean mapsPorts(JsonNode app) {
        var network = app.path("networks").path(0);
        return network.isObject() && !network.path("mode").asText().equalsIgnoreCase("host");
    }

    private static boolean sameNumbers(JsonNode ports, JsonNode definitions) {
        if (ports.size() != definitions.size()) {
            return false;
        }
        for (int i = 0; i < ports.size(); i++) {
            if (ports.get(i).asInt(-1) != definitions.get(i).path("port").asInt(0)) {
                return false;
            }
        }
        return true;
    }
}
