package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Infers the TCP ports that a file does not list. Compose needs no port to be listed, but some agents forward a service's name only
 * to declared ports.
 */
final class UnlistedPorts {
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

    private UnlistedPorts() {}

    /** Returns the ports that the image's name, the service's own health check and the {@code clients} suggest. */
    static List<Integer> of(Service service, Set<String> names, List<Service> clients) {
        var found = new TreeSet<>(ofImage(service).toList());
        Stream.of("healthChecks", "health")
                .forEach(field -> find(service.json().path(field), address("localhost|127\\.0\\.0\\.1"), found));
        var host = address(String.join("|", names.stream().map(Pattern::quote).toList()));
        for (var client : clients) {
            Stream.of("env", "args", "command", "files", "healthChecks", "health")
                    .forEach(field -> find(client.json().path(field), host, found));
            find(client.mountedTexts(), host, found);
            var env = client.json().path("env");
            env.forEachEntry((variable, value) -> {
                var port = env.path(variable.replaceFirst("HOST(NAME)?$|SERVER$|ADDR(ESS)?$", "PORT"))
                        .asText();
                if (names.contains(value.asText()) && port.matches("\\d{1,5}")) {
                    found.add(Integer.valueOf(port));
                }
            });
        }
        return found.stream().filter(Port::isValid).toList();
    }

    static Stream<Integer> ofImage(Service service) {
        var image = ContainerSettings.imageName(service)
                .orElse("")
                .replaceAll("@.*|.*/", "")
                .replaceFirst(":.*", "");
        return IMAGES.entrySet().stream()
                .filter(known -> image.matches(known.getKey()))
                .flatMap(known -> known.getValue().stream());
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
}
