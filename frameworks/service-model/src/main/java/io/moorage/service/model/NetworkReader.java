package io.moorage.service.model;

import io.moorage.service.model.Networking.Port;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.NetworkSpec.Mode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the ports of a normalized definition. */
final class NetworkReader {
    private static final Set<String> PROTOCOLS = Set.of("tcp", "udp", "udp,tcp");
    private static final String DEFAULT_NAME = "default";

    private NetworkReader() {}

    static Networking read(Cursor app, Mode mode) {
        boolean require = app.bool("requirePorts", false) && mode == Mode.HOST;

        var ports = switch (mode) {
            case HOST -> readDefinitions(app);
            case BRIDGE -> padMappings(app, readMappings(app, 0));
            case NAMED -> readMappings(app, Networking.UNPUBLISHED);
        };
        checkUnique(app, mode == Mode.HOST ? "portDefinitions" : "container/portMappings", mode, ports);
        return new Networking(mode, ports, require);
    }

    /** The runtimes map host ports into the first network, so a port that asks for another is rejected. */
    static void checkNetworkNames(Cursor service, List<Cursor> ports) {
        var first = service.node().at("/networks/0/name").asText();
        for (var port : ports) {
            var names = port.texts("networkNames", AppLimits.PORTS_MAX, AppLimits.NAME_LENGTH_MAX);
            if (!first.isEmpty() && port.has("hostPort") && !names.stream().allMatch(first::equals)) {
                port.invalidAt(
                        "networkNames",
                        "Host ports are mapped into the first network only, which is '%s'. Reorder 'networks'.",
                        Cursor.shorten(first));
            }
        }
    }

    private static List<Port> readDefinitions(Cursor app) {
        if (!app.has("portDefinitions")) {
            return List.of(new Port(0, 0, 0, "tcp", Optional.of(DEFAULT_NAME), new TreeMap<>()));
        }
        return app.objects("portDefinitions", AppLimits.PORTS_MAX).stream()
                .map(entry -> {
                    int port = entry.integer("port", 0, 0, AppLimits.PORT_MAX);
                    return new Port(
                            0, 0, port, protocol(entry), name(entry), entry.textByName("labels", AppLimits.LABELS_MAX));
                })
                .toList();
    }

    /** As in Marathon, a bridged app has at least as many port mappings as it has port definitions. */
    private static List<Port> padMappings(Cursor app, List<Port> mappings) {
        int definitions = app.objects("portDefinitions", AppLimits.PORTS_MAX).size();
        var ports = new ArrayList<>(mappings);
        while (ports.size() < definitions) {
            ports.add(new Port(0, 0, 0, "tcp", Optional.empty(), new TreeMap<>()));
        }
        return ports;
    }

    private static List<Port> readMappings(Cursor app, int defaultHostPort) {
        var container = app.object("container");
        if (container.isEmpty() || !container.get().has("portMappings")) {
            return List.of(new Port(0, defaultHostPort, 0, "tcp", Optional.of(DEFAULT_NAME), new TreeMap<>()));
        }
        var mappings = container.get().objects("portMappings", AppLimits.PORTS_MAX);
        checkNetworkNames(app, mappings);
        return mappings.stream()
                .map(entry -> new Port(
                        entry.integer("containerPort", 0, 0, AppLimits.PORT_MAX),
                        entry.integer("hostPort", defaultHostPort, 0, AppLimits.PORT_MAX),
                        entry.integer("servicePort", 0, 0, AppLimits.PORT_MAX),
                        protocol(entry),
                        name(entry),
                        entry.textByName("labels", AppLimits.LABELS_MAX)))
                .toList();
    }

    private static String protocol(Cursor entry) {
        var protocol = entry.text("protocol", AppLimits.NAME_LENGTH_MAX)
                .orElse("tcp")
                .toLowerCase(Locale.ROOT)
                .replace("tcp,udp", "udp,tcp");
        if (!PROTOCOLS.contains(protocol)) {
            entry.invalidAt("protocol", "Unknown protocol '%s'. Use tcp, udp or 'udp,tcp'.", Cursor.shorten(protocol));
        }
        return protocol;
    }

    private static Optional<String> name(Cursor entry) {
        return entry.text("name", AppLimits.NAME_LENGTH_MAX);
    }

    static void checkUnique(Cursor app, String field, Mode mode, List<Port> ports) {
        var names = new HashSet<String>();
        var numbers = new HashSet<String>();
        for (var port : ports) {
            if (port.name().isPresent() && !names.add(port.name().get())) {
                app.invalidAt(
                        field,
                        "Duplicate port name '%s'. Port names must be unique.",
                        port.name().get());
            }
            int number = mode == Mode.HOST && port.hostPort() == 0 ? port.servicePort() : port.hostPort();
            // A bridge can map the same host port once for TCP and once for UDP.
            var bindings = Stream.of(port.protocol().split(",", -1))
                    .map(protocol -> number + (mode == Mode.HOST ? "" : protocol))
                    .toList();
            if (number > 0 && bindings.stream().anyMatch(numbers::contains)) {
                app.invalidAt(field, "Duplicate port %d. Use unique ports, or 0 to assign one automatically.", number);
            }
            numbers.addAll(bindings);
        }
    }
}
