package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.route.PublicAddresses;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Moves a part into an environment. Its role then separates its volumes, secrets, names and network. */
final class EnvironmentCopy {
    private EnvironmentCopy() {}

    /**
     * Returns the copy.
     *
     * @param template the part before its variables were filled in
     * @param role that of the environment's application
     * @param hosts the new host names, if the request chooses them
     */
    static Part of(
            Part part, JsonNode template, Environment environment, Role role, Optional<UnaryOperator<String>> hosts) {
        var written = template.toString().toLowerCase(Locale.ROOT);
        requireOwnData(part, written, environment);
        var definition = PublicAddresses.relocated(
                part.definition(),
                hosts.orElse(host -> isOwn(host, written, environment) ? host : prefixed(host, environment)));
        if (hosts.isPresent()) {
            // Such a certificate is for the names in the files.
            definition.findValues("proxy").stream()
                    .filter(ObjectNode.class::isInstance)
                    .forEach(proxy -> ((ObjectNode) proxy).remove("certificate"));
        }
        var named = definition.path("role");
        try {
            definition.put("role", (named.isTextual() ? environment.role(new Role(named.asText())) : role).value());
        } catch (IllegalArgumentException invalid) {
            throw new InvalidReleaseException(part, "cannot run: " + invalid.getMessage());
        }
        return part.withDefinition(
                definition.put("id", environment.copyId(definition.path("id").asText())));
    }

    /** Maps the parts' shortest host name to the given one, and the others to names in the same domain, which one wildcard covers. */
    static UnaryOperator<String> hostsBeside(String main, List<Part> parts) {
        var all = new TreeSet<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        parts.forEach(part -> all.addAll(PublicAddresses.hosts(part.definition())));
        return host -> {
            if (host.equals(main) || (!all.contains(main) && host.equals(all.first()))) {
                return main;
            }
            var label = host.split("\\.", 2)[0];
            boolean unique = all.stream()
                            .filter(other -> (other + ".").startsWith(label + "."))
                            .count()
                    == 1;
            return (unique ? label : host.replace('.', '-')) + "-" + main;
        };
    }

    private static String prefixed(String host, Environment environment) {
        return host.startsWith("*.") ? "*." + environment.name() + host.substring(1) : environment.name() + "." + host;
    }

    /** What the files have word for word is production's, even if it has the environment's name in it. */
    private static boolean isOwn(String text, String written, Environment environment) {
        return !written.contains(text.toLowerCase(Locale.ROOT)) && environment.isNamedIn(text);
    }

    /** A directory of the agents is outside every role, so both copies would write to the same one. */
    private static void requireOwnData(Part part, String written, Environment environment) {
        part.definition().findValues("volumes").stream()
                .flatMap(JsonNode::valueStream)
                .filter(volume -> !volume.path("readOnly").asBoolean())
                .map(volume -> volume.path("host").asText())
                .filter(path -> path.startsWith("/") && !isOwn(path, written, environment))
                .findFirst()
                .ifPresent(path -> {
                    throw new InvalidReleaseException(
                            part,
                            "writes to the agents' directory '%.200s', which other environments use too. Mount it with 'readOnly: true', use a named volume, or put '%s' in the path with a variable."
                                    .formatted(path, environment.name()));
                });
    }
}
