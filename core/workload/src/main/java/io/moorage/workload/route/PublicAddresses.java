package io.moorage.workload.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.Experimental;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The routes and published ports of a definition in the format {@code moorage: 1}. The definition may use shorthands, and need not be
 * valid: its kind reports the errors.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class PublicAddresses {
    private static final String ROUTES = "routes";
    private static final String PUBLISH = "publish";
    private static final String MATCH = "match";

    private PublicAddresses() {}

    /**
     * Returns the addresses that only one workload can have, such as {@code route shop.example.org/api}, {@code port 8080} and {@code port
     * 53/udp}. A port with {@code proxy.groups} has them once for each group, as in {@code port 8080 in group inner}.
     */
    public static SortedSet<String> claims(JsonNode definition) {
        var claims = new TreeSet<String>();
        for (var port : ports(definition)) {
            var groups = elements(port.path("proxy").path("groups")).toList();
            Stream.concat(routes(port), published(port).stream()).forEach(claim -> {
                if (groups.isEmpty()) {
                    claims.add(claim);
                }
                groups.forEach(group -> claims.add(claim + " in group " + group.asText()));
            });
        }
        return claims;
    }

    /** Returns the host names of the routes, in lower case. */
    public static List<String> hosts(JsonNode definition) {
        return ports(definition).stream()
                .flatMap(PublicAddresses::routes)
                .map(claim -> claim.substring("route ".length()).split("/", 2)[0])
                .distinct()
                .toList();
    }

    /** Returns a copy that publishes no port, and whose routes have other host names. The function gets each name in lower case. */
    public static ObjectNode relocated(ObjectNode definition, UnaryOperator<String> hosts) {
        var copy = definition.deepCopy();
        for (var port : ports(copy)) {
            var routes = elements(port.path(ROUTES))
                    .map(route -> moved(route, hosts))
                    .toList();
            if (port.remove(PUBLISH) != null && routes.isEmpty()) {
                port.remove("proxy"); // It would be rejected as having no effect.
            }
            if (!routes.isEmpty()) {
                port.set(ROUTES, JsonText.array().addAll(routes));
            }
        }
        return copy;
    }

    private static JsonNode moved(JsonNode route, UnaryOperator<String> hosts) {
        if (route instanceof ObjectNode object && object.has(MATCH)) {
            return object.set(MATCH, moved(object.get(MATCH), hosts));
        }
        return route.isTextual() ? TextNode.valueOf(withHost(route.asText(), hosts)) : route;
    }

    private static String withHost(String match, UnaryOperator<String> hosts) {
        var host = match.split("/", 2)[0];
        return hosts.apply(host.toLowerCase(Locale.ROOT)) + match.substring(host.length());
    }

    private static Stream<String> routes(JsonNode port) {
        return elements(port.path(ROUTES))
                .map(route -> route.isObject() ? route.path(MATCH) : route)
                .filter(JsonNode::isTextual)
                .map(match -> "route "
                        + withHost(match.asText(), UnaryOperator.identity()).replaceFirst("/$", ""));
    }

    private static Optional<String> published(JsonNode port) {
        var publish = port.path(PUBLISH);
        int number = (publish.asText().equals("true") ? port.path("port") : publish).asInt();
        var suffix = port.path("protocol").asText().equalsIgnoreCase("udp") ? "/udp" : "";
        return number > 0 ? Optional.of("port " + number + suffix) : Optional.empty();
    }

    /** Returns the objects that can describe a port: the workload, its containers, and the named ports of both. */
    private static List<ObjectNode> ports(JsonNode definition) {
        return Stream.concat(
                        Stream.of(definition), definition.path("containers").valueStream())
                .flatMap(task ->
                        Stream.concat(Stream.of(task), task.path("ports").valueStream()))
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast)
                .toList();
    }

    /** A single value stands for a list of one. */
    private static Stream<JsonNode> elements(JsonNode list) {
        return list.isArray()
                ? list.valueStream()
                : Stream.of(list).filter(value -> !value.isMissingNode() && !value.isNull());
    }
}
