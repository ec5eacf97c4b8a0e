package io.moorage.service.format;

import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Exposure;
import io.moorage.service.model.IngressLabels;
import io.moorage.service.model.ProxyLabels;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.NetworkSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Writes the ports of a service or container. For Marathon's syntax, it derives their exposure from the labels. */
record PortWriter(AppDefinition app, boolean byPath, Consumer<String> lost) {
    private static final Pattern VIP = Pattern.compile(".*:([1-9]\\d{0,4})");

    /** Writes the ports at these indices. The first goes into {@code port} if it has the given name, or none. */
    void write(ObjectNode task, List<Integer> indices, String firstName) {
        for (int index : indices) {
            var port = app.networking().ports().get(index);
            var labels = new TreeMap<>(port.labels());
            var exposure = port.exposure().orElseGet(() -> exposure(index, labels));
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
        if (!given.traefik() && exposure.published().isPresent()) {
            proxy.put("traefik", false);
        }
        if (!proxy.isEmpty()
                && (!exposure.routes().isEmpty() || exposure.published().isPresent())) {
            port.set("proxy", proxy);
        }
    }

    /** Takes a label that only names the port's number out of {@code portLabels}. */
    private Exposure exposure(int index, SortedMap<String, String> portLabels) {
        var labels = new ProxyLabels(app);
        var port = app.networking().ports().get(index);
        boolean onHost = app.networking().mode() == NetworkSpec.Mode.HOST;
        boolean fixed = port.servicePort() != 0 && labels.servicePort(index) == 0;
        var published = Optional.of(port.servicePort()).filter(any -> labels.enabled(index) && !fixed);
        int number = 0;
        var vip = VIP.matcher(portLabels.getOrDefault("VIP_0", ""));
        if (onHost && vip.matches()) {
            number = Integer.parseInt(vip.group(1));
            portLabels.remove("VIP_0");
        }
        // The service's name has the service port too, and only an assigned one stays without being published.
        if (published.isEmpty()
                && ProxyLabels.isChosen(port.servicePort())
                && port.servicePort() != Math.max(number, port.containerPort())) {
            if (onHost && number == 0) {
                number = port.servicePort();
            } else if (!fixed) {
                lost.accept("'servicePort': port %d has two numbers but is not published.".formatted(index));
            }
        }
        return new Exposure(
                number, labels.enabled(index) ? routes(labels, index) : List.of(), published, proxy(labels, index));
    }

    private List<Exposure.Route> routes(ProxyLabels labels, int index) {

        return labels.hosts(index).stream()
                .flatMap(host -> (byPath ? labels.paths(index) : List.of(""))
                        .stream().map(path -> new Exposure.Route(host, path, byPath ? labels.strippedPath(index) : "")))
                .toList();
    }

    private Exposure.Proxy proxy(ProxyLabels labels, int index) {
        var ingress = new IngressLabels(labels.labels());
        var options = ingress.port(index, true);
        options.problems().forEach(problem -> lost.accept("'labels': " + problem));
        return new Exposure.Proxy(
                labels.tlsSecret(index),
                ingress.acme(index),
                labels.redirects(index),
                options.allowed(),
                options.login(),
                options.sticky(),
                options.http2(),
                labels.http(index),
                labels.groups(index),
                labels.publishesServicePort(index));
    }
}
