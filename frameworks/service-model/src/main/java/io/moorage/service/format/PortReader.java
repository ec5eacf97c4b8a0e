package io.moorage.service.format;

import com.fasterxml.jackson.databind.node.BooleanNode;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.Exposure;
import io.moorage.service.model.Networking;
import io.moorage.service.model.ProxyLabelReader;
import io.moorage.service.model.Routing;
import io.moorage.workload.format.Values;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.NetworkSpec;
import io.moorage.workload.spec.RouteFields;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the ports of a service or of its containers, which form one list. */
final class PortReader {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,62}");

    private final NetworkSpec.Mode mode;
    private final ProxyLabelReader labelReader;
    private final List<Networking.Port> ports = new ArrayList<>();
    private final Set<String> taken = new HashSet<>();

    /** @param serviceLabels those for marathon-lb that have no field can restrict a port */
    PortReader(NetworkSpec.Mode mode, Map<String, String> serviceLabels) {
        this.mode = mode;
        labelReader = new ProxyLabelReader(serviceLabels, networking());
    }

    Networking networking() {
        return new Networking(mode, ports, false);
    }

    /** Returns the settings for all ports that were read. */
    Routing routing(Optional<Integer> canaryPercent) {
        return labelReader.routing(true, canaryPercent);
    }

    /** Adds the ports of a task, of which the one in {@code port} gets the given name. Returns their indices. */
    List<Integer> read(Values task, String name) {
        int first = ports.size();
        if (task.has("port")) {
            add(task, name, new TreeMap<>());
        } else {
            Stream.of("routes", "proxy", "hostPort", "publish")
                    .filter(field -> task.has(field) && !task.json().get(field).equals(BooleanNode.FALSE))
                    .forEach(field -> task.invalid(field, "Needs 'port', the port to which clients connect."));
        }
        task.objectByName("ports").forEach((own, port) -> add(port, own, port.textByName("labels")));
        if (ports.size() > AppLimits.PORTS_MAX) {
            task.invalid("ports", "Too many ports: %d (limit %d).", ports.size(), AppLimits.PORTS_MAX);
        }
        return IntStream.range(first, ports.size()).boxed().toList();
    }

    private void add(Values port, String name, SortedMap<String, String> labels) {
        if (!NAME.matcher(name).matches()
                || !taken.add("name " + name.toLowerCase(Locale.ROOT).replaceAll("\\W", "_"))) {
            port.invalid(
                    "",
                    "The name '%s' must be unique, and have up to 63 letters, digits, '_', '.' and '-'.",
                    Cursor.shorten(name));
        }
        int number = port.optionalInteger("port").orElse(0);
        int hostPort = port.optionalInteger("hostPort")
                .orElse(mode == NetworkSpec.Mode.NAMED && !port.has("hostPort") ? Networking.UNPUBLISHED : 0);
        var published = port.flag("publish")
                ? Optional.of(number)
                : port.is("publish", "auto") ? Optional.of(0) : port.optionalInteger("publish");
        for (var protocol : port.text("protocol").split(",", -1)) {
            claim(port, "port", protocol, number);
            claim(port, "hostPort", protocol, hostPort);
        }
        claim(port, "publish", port.is("protocol", "udp") ? "udp" : "tcp", published.orElse(0));
        if (hostPort > 0 && published.equals(Optional.of(hostPort))) {
            port.invalid("publish", "Must differ from 'hostPort', which a proxy on the same host could not open.");
        }
        boolean onHost = mode == NetworkSpec.Mode.HOST;
        var exposure = exposure(port, onHost ? number : 0, published);
        ports.add(new Networking.Port(
                onHost ? 0 : number,
                hostPort,
                published.orElse(0),
                port.text("protocol"),
                Optional.of(name),
                labels,
                exposure));
    }

    private void claim(Values port, String field, String protocol, int number) {
        if (number > 0 && !taken.add(field + protocol + number)) {
            port.invalid(field, "Another port has the number %d.", number);
        }
    }

    private Exposure exposure(Values port, int number, Optional<Integer> published) {
        var routes = RouteFields.routes(port).stream().map(Exposure.Route::of).toList();
        boolean routed = !port.objects("routes").isEmpty();
        if (port.is("protocol", "udp")
                && (routed
                        || port.object("proxy")
                                .filter(given -> given.is("mode", "http"))
                                .isPresent())) {
            port.invalid(
                    "protocol",
                    "Routes and the mode http serve only TCP. To reach a UDP port from outside, set 'publish'.");
        }
        if (!routed && published.isEmpty() && port.has("proxy")) {
            port.invalid("proxy", "Has no effect without 'routes' or 'publish'.");
        }
        var proxy = port.object("proxy")
                .map(given -> proxy(given, routed, published.isPresent()))
                .orElse(Exposure.Proxy.plain(routed));
        return new Exposure(number, routes, published, proxy, labelReader.problems(ports.size()));
    }

    private static Exposure.Proxy proxy(Values given, boolean routed, boolean published) {
        var proxy = Exposure.Proxy.of(
                RouteFields.settings(given),
                given.flag("acme"),
                given.has("mode") ? given.is("mode", "http") : routed,
                given.flag("traefik") ? Exposure.Traefik.ALWAYS : Exposure.Traefik.NEVER);
        if (!routed && (proxy.acme() || given.has("certificate"))) {
            given.invalid("", "A certificate needs 'routes'.");
        }
        if (published && proxy.hasLoginWithoutHttp()) {
            given.invalid("login", "%s", RouteFields.LOGIN_PROBLEM);
        }
        return proxy;
    }
}
