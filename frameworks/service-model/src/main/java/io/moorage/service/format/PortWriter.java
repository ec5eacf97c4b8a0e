package io.moorage.service.format;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.framework.model.Syntax;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Exposure;
import io.moorage.service.model.Networking;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.NetworkSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Writes the ports of a service or container. Those of Marathon's syntax get their numbers as fields. */
record PortWriter(AppDefinition app, boolean byPath, Consumer<String> lost) {
    private static final Pattern VIP = Pattern.compile(".*:([1-9]\\d{0,4})");

    /** Writes the ports at these indices. The first goes into {@code port} if it has the given name, or none. */
    void write(ObjectNode task, List<Integer> indices, String firstName) {
        for (int index : indices) {
            var port = app.networking().ports().get(index);
            var labels = new TreeMap<>(port.labels());
            var exposure = Syntax.of(app.spec()) == Syntax.FORMAT ? port.exposure() : converted(index, labels);
            boolean first = index == indices.getFirst() && name(index).equals(firstName) && labels.isEmpty();
            var json = first ? task : task.withObjectProperty("ports").putObject(name(index));
            int number = Math.max(exposure.number(), port.containerPort());
            json.set("port", number == 0 ? TextNode.valueOf("auto") : IntNode.valueOf(number));
            json.put("protocol", port.protocol());
            int hostPort = app.networking().demanded(port);
            if (hostPort > 0) {
                json.put("hostPort", hostPort);
            } else if (hostPort == 0 && app.networking().mode() == NetworkSpec.Mode.NAMED) {
                json.put("hostPort", "auto");
            } else if (app.networking().requirePorts()) {
                lost.accept("'requirePorts': a fixed port needs a number.");
            }
            labels.forEach((name, value) -> json.withObjectProperty("labels").put(name, value));
            write(json, exposure);
        }
    }

    String name(int index) {
        return app.networking().ports().get(index).name().orElse(index == 0 ? ServiceReader.PORT_NAME : "port" + index);
    }

    private static void write(ObjectNode port, Exposure exposure) {
        for (var route : exposure.routes()) {
            var json = port.withArrayProperty("routes").addObject().put("match", route.host() + route.path());
            if (!route.strip().isEmpty()) {
                json.put("strip", route.strip());
            }
        }
        exposure.published()
                .ifPresent(number ->
                        port.set("publish", number == 0 ? TextNode.valueOf("auto") : IntNode.valueOf(number)));
        var given = exposure.proxy();
        var proxy = JsonText.object()
                .put("certificate", given.certificate())
                .put("acme", given.acme())
                .put("login", given.login())
                .put("sticky", given.sticky())
                .put("http2", given.http2())
                .put("mode", given.http() != exposure.routes().isEmpty() ? "" : given.http() ? "http" : "tcp");
        proxy.removeIf(
                value -> value.equals(BooleanNode.FALSE) || value.asText().isEmpty());
        given.allow().forEach(network -> proxy.withArrayProperty("allow").add(network));
        given.groups().forEach(group -> proxy.withArrayProperty("groups").add(group));
        if (!given.redirect()) {
            proxy.put("redirect", false);
        }
        if (given.traefik() == Exposure.Traefik.NEVER && exposure.published().isPresent()) {
            proxy.put("traefik", false);
        }
        if (!proxy.isEmpty()
                && (!exposure.routes().isEmpty() || exposure.published().isPresent())) {
            port.set("proxy", proxy);
        }
    }

    /** Takes a label that only names the port's number out of {@code portLabels}. */
    private Exposure converted(int index, SortedMap<String, String> portLabels) {
        var port = app.networking().ports().get(index);
        var imported = port.exposure();
        imported.problems().messages().forEach(problem -> lost.accept("'labels': " + problem));
        boolean onHost = app.networking().mode() == NetworkSpec.Mode.HOST;
        boolean fixed = port.servicePort() != 0
                && port.servicePort() == app.networking().demanded(port);
        var published = Optional.of(port.servicePort()).filter(any -> port.isServed() && !fixed);
        int number = 0;
        var vip = VIP.matcher(portLabels.getOrDefault("VIP_0", ""));
        if (onHost && vip.matches()) {
            number = Integer.parseInt(vip.group(1));
            portLabels.remove("VIP_0");
        }
        // The service's name has the service port too, and only an assigned one stays without being published.
        if (published.isEmpty()
                && Networking.isChosen(port.servicePort())
                && port.servicePort() != Math.max(number, port.containerPort())) {
            if (onHost && number == 0) {
                number = port.servicePort();
            } else if (!fixed) {
                lost.accept("'servicePort': port %d has two numbers but is not published.".formatted(index));
            }
        }
        return new Exposure(
                number,
                byPath ? imported.routes() : imported.routesWithoutPaths(),
                published,
                converted(imported.proxy(), index),
                Exposure.Problems.NONE);
    }

    /** The format says whether Traefik opens a port, whatever its number. */
    private Exposure.Proxy converted(Exposure.Proxy proxy, int index) {
        boolean traefik =
                proxy.traefik() == Exposure.Traefik.ALWAYS || app.networking().traefikPort(index) != 0;
        return new Exposure.Proxy(
                proxy.certificate(),
                proxy.acme(),
                proxy.redirect(),
                proxy.allow(),
                proxy.login(),
                proxy.sticky(),
                proxy.http2(),
                proxy.http(),
                proxy.groups(),
                traefik ? Exposure.Traefik.ALWAYS : Exposure.Traefik.NEVER);
    }
}
