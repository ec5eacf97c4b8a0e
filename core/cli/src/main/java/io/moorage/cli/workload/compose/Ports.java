package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.discovery.ServiceAddresses;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Translates ports. Containers on different agents reach each other only through mapped ports, while Compose needs no port to
 * be listed, so the unlisted ones are inferred.
 */
final class Ports {
    private static final Pattern SHORT = Pattern.compile("(?:(?:(.+):)?([\\d-]*):)?([\\d-]+)(?:/(\\w+))?");

    /** The default ports of common servers, by the last part of the image's name. */
    private static final Map<String, List<Integer>> IMAGES = Map.ofEntries(
            Map.entry("postgres(ql)?|postgis|pgvector|timescaledb.*", List.of(5432)),
            Map.entry("mysql.*|mariadb|percona.*", List.of(3306)),
            Map.entry("(redis|valkey|keydb)(-stack.*)?", List.of(6379)),
            Map.entry("mongo(db.*)?", List.of(27017)),
            Map.entry("memcached", List.of(11211)),
            Map.entry("rabbitmq", List.of(5672)),
            Map.entry("(elastic|open)search", List.of(9200)),
            Map.entry("clickhouse.*", List.of(8123, 9000)),
            Map.entry("nats", List.of(4222)),
            Map.entry("minio|php", List.of(9000)),
            Map.entry("nginx|httpd|caddy", List.of(80)));

    private Ports() {}

    /** Maps the ports that the file lists. The proxy serves the published ones. */
    static void translate(Service service) {
        for (var port : service.get("ports").list()) {
            if (port.json().isObject()) {
                port.get("name").skip();
                port.get("mode")
                        .matching("ingress|host", "'ingress' or 'host'")
                        .filter("host"::equals)
                        .ifPresent(mode -> port.get("mode").warn("is ignored; 'moor proxy' serves the port"));
                publish(
                        service,
                        port,
                        port.get("host_ip").optional().orElse(""),
                        port.get("published").optional().orElse(""),
                        port.get("target").text() + "/"
                                + port.get("protocol").optional().orElse("tcp"));
            } else {
                var parts = SHORT.matcher(port.text());
                if (!parts.matches()) {
                    throw port.invalid("must have the form [[ADDRESS:]PUBLISHED:]PORT[/PROTOCOL], but is '%s'"
                            .formatted(port.text()));
                }
                publish(
                        service,
                        port,
                        parts.group(1) == null ? "" : parts.group(1),
                        parts.group(2) == null ? "" : parts.group(2),
                        port.text().substring(parts.start(3)));
            }
        }
        for (var port : service.get("expose").list()) {
            var protocol = protocol(port, port.text());
            range(port, port.text().split("/", 2)[0]).forEach(number -> expose(service, number, protocol));
        }
    }

    private static void publish(Service service, Setting port, String address, String published, String target) {
        var protocol = protocol(port, target);
        var targets = range(port, target.split("/", 2)[0]);
        var outer = published.matches("0?") ? List.<Integer>of() : range(port, published);
        if (targets.size() > 1 && !outer.isEmpty() && outer.size() != targets.size()) {
            throw port.invalid("has ranges of different lengths");
        }
        if (!address.matches("|0\\.0\\.0\\.0|\\[?::]?")) {
            port.warn(
                    "is not published, because the proxy cannot limit a port to one address; remove the address, or use 'moor port-forward'");
            targets.forEach(number -> expose(service, number, protocol));
            return;
        } else if (protocol.equals("udp")) {
            port.warn(
                    "gets a random port on its agent, because the proxy and service names support only TCP; see 'moor describe'");
        }
        for (int i = 0; i < targets.size(); i++) {
            add(service, targets.get(i), protocol, outer.isEmpty() || protocol.equals("udp") ? 0 : outer.get(i));
        }
    }

    private static String protocol(Setting port, String target) {
        if (!target.matches("[^/]*(/tcp|/udp)?")) {
            throw port.invalid("must use tcp or udp");
        }
        return target.endsWith("/udp") ? "udp" : "tcp";
    }

    private static List<Integer> range(Setting port, String text) {
        if (text.matches("\\d{1,5}(-\\d{1,5})?")) {
            var ends = Stream.of(text.split("-", -1)).map(Integer::valueOf).toList();
            int count = ends.getLast() - ends.getFirst() + 1;
            if (isPort(ends.getFirst()) && isPort(ends.getLast()) && count > 0 && count <= ServiceAddresses.PORTS_MAX) {
                return IntStream.rangeClosed(ends.getFirst(), ends.getLast())
                        .boxed()
                        .toList();
            }
        }
        throw port.invalid("has '%s', but needs a port from 1 to 65535 or a range of at most %d"
                .formatted(text, ServiceAddresses.PORTS_MAX));
    }

    private static boolean isPort(int number) {
        return number > 0 && number <= 65_535;
    }

    /** Maps the ports that the image's name, the service's own health check and the {@code clients} suggest. */
    static void infer(Service service, Set<String> names, List<Service> clients) {
        var found = new TreeSet<Integer>();
        var image = service.docker()
                .path("image")
                .asText()
                .replaceAll("@.*|.*/", "")
                .replaceFirst(":.*", "");
        IMAGES.forEach((pattern, ports) -> found.addAll(image.matches(pattern) ? ports : List.of()));
        find(service.json().path("healthChecks"), address("localhost|127\\.0\\.0\\.1"), found);
        var host = address(String.join("|", names.stream().map(Pattern::quote).toList()));
        for (var client : clients) {
            Stream.of("env", "args", "command", "files", "healthChecks")
                    .forEach(field -> find(client.json().path(field), host, found));
            var env = client.json().path("env");
            env.forEachEntry((variable, value) -> {
                var port = env.path(variable.replaceFirst("HOST(NAME)?$|SERVER$|ADDR(ESS)?$", "PORT"))
                        .asText();
                if (names.contains(value.asText()) && port.matches("\\d{1,5}")) {
                    found.add(Integer.valueOf(port));
                }
            });
        }
        found.stream().filter(Ports::isPort).forEach(number -> expose(service, number, "tcp"));
    }

    private static Pattern address(String host) {
        return Pattern.compile("(?:(https?)://|(?<![\\w.-]))(?:%s)(?::(\\d{1,5}))?(?![\\w.:@-])".formatted(host));
    }

    private static void find(JsonNode value, Pattern address, Set<Integer> found) {
        address.matcher(value.asText()).results().forEach(match -> {
            if (match.group(2) != null || match.group(1) != null) {
                found.add(
                        match.group(2) != null
                                ? Integer.parseInt(match.group(2))
                                : match.group(1).equals("http") ? 80 : 443);
            }
        });
        value.forEach(child -> find(child, address, found));
    }

    /** Every port gets a service port, so the proxy must be told to leave this one closed. */
    private static void expose(Service service, int number, String protocol) {
        var mapped = mappings(service);
        if (mapped.stream()
                .noneMatch(port -> port.path("containerPort").asInt() == number
                        && port.path("protocol").asText().equals(protocol))) {
            service.json().withObjectProperty("labels").put("HAPROXY_%d_ENABLED".formatted(mapped.size()), "false");
            add(service, number, protocol, 0);
        }
    }

    private static void add(Service service, int number, String protocol, int servicePort) {
        if (service.json().at("/container/portMappings").size() >= ServiceAddresses.PORTS_MAX) {
            throw service.get(service.get("ports").present() ? "ports" : "expose")
                    .invalid("gives the service more than %d ports; use 'network_mode: host' for that many"
                            .formatted(ServiceAddresses.PORTS_MAX));
        }
        service.json()
                .withArray("/container/portMappings")
                .addObject()
                .put("containerPort", number)
                .put("hostPort", 0)
                .put("servicePort", servicePort)
                .put("protocol", protocol);
    }

    static List<JsonNode> mappings(Service service) {
        return service.all("/container/portMappings");
    }
}
