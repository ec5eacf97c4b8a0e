package io.moorage.service.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.stream.Stream;

/** Finds out whether a service's first port speaks HTTP. */
public final class PortScheme {
    private PortScheme() {}

    /** Returns {@code http://} or {@code https://} if a check, the name or a route shows the protocol, or else an empty string. */
    public static String ofFirstPort(JsonNode json, boolean proxiedAsHttp) {
        var mapping = json.path("container").findPath("portMappings").path(0);
        var name = (mapping.isObject() ? mapping : json.at("/portDefinitions/0"))
                .path("name")
                .asText();
        var health = json.path("healthChecks")
                .valueStream()
                .filter(check -> check.path("portIndex").asInt() == 0 && !check.hasNonNull("port"));
        var readiness = json.path("readinessChecks")
                .valueStream()
                .filter(check -> check.path("portName").asText().equals(name));
        var proxyMode = proxiedAsHttp ? "http" : "";
        return Stream.concat(
                        Stream.concat(health, readiness)
                                .map(check -> check.path("protocol").asText()),
                        Stream.of(name, proxyMode))
                .map(hint -> hint.toLowerCase(Locale.ROOT).replace("mesos_", ""))
                .filter(hint -> hint.equals("http") || hint.equals("https"))
                .map(scheme -> scheme + "://")
                .findFirst()
                .orElse("");
    }
}
