package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.route.PublicAddresses;
import java.util.Locale;
import java.util.regex.Pattern;

/** Moves a part into an environment. Its role then separates its volumes, secrets, names and network. */
final class EnvironmentCopy {
    private EnvironmentCopy() {}

    /**
     * Returns the copy.
     *
     * @param template the part before its variables were filled in
     * @param role that of the environment's application
     */
    static Part of(Part part, JsonNode template, Environment environment, Role role) {
        var written = template.toString().toLowerCase(Locale.ROOT);
        requireOwnData(part, written, environment);
        var definition = PublicAddresses.relocated(
                part.definition(), host -> isOwn(host, written, environment) ? host : prefixed(host, environment));
        var named = definition.path("role");
        try {
            definition.put("role", (named.isTextual() ? environment.role(new Role(named.asText())) : role).value());
        } catch (IllegalArgumentException invalid) {
            throw new InvalidReleaseException(part, "cannot run: " + invalid.getMessage());
        }
        return part.withDefinition(
                definition.put("id", environment.copyId(definition.path("id").asText())));
    }

    private static String prefixed(String host, Environment environment) {
        return host.startsWith("*.") ? "*." + environment.name() + host.substring(1) : environment.name() + "." + host;
    }

    /** What the files have word for word is production's, even if it has the environment's name in it. */
    private static boolean isOwn(String text, String written, Environment environment) {
        return !written.contains(text.toLowerCase(Locale.ROOT))
                && Pattern.compile("(?<![a-z0-9])" + environment.name() + "(?![a-z0-9])")
                        .matcher(text)
                        .find();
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
