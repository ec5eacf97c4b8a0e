package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Context;
import io.moorage.workload.spec.SecretUses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The versions of the secrets with which a release has worked, by role and name. */
final class SecretVersions {
    private static final Pattern PINNED = Pattern.compile("([\\w./-]+)@(\\d{1,9})\\b");

    private SecretVersions() {}

    /** Returns empty until the list has arrived. A submitter who may not list secrets pins none. */
    static Optional<JsonNode> inUse(List<Part> parts, Function<Part, Role> roles, Context context) {
        var versions = JsonText.object();
        var users = parts.stream()
                .filter(part -> !SecretUses.names(part.definition()).isEmpty())
                .toList();
        if (users.isEmpty()) {
            return Optional.of(versions);
        }
        return list(context).map(secrets -> {
            for (var part : users) {
                var role = roles.apply(part).value();
                SecretUses.names(part.definition())
                        .forEach(name -> find(secrets, role, name)
                                .ifPresent(secret ->
                                        versions.withObjectProperty(role).set(name, secret.path("version"))));
            }
            return versions;
        });
    }

    /** Pins the secrets that have changed since a release. Returns empty until the list has arrived. */
    static Optional<List<Part>> restore(
            List<Part> parts, Function<Part, Role> roles, JsonNode earlier, Context context) {
        if (earlier.isEmpty()) {
            return Optional.of(parts);
        }
        return list(context)
                .map(secrets -> parts.stream()
                        .map(part -> {
                            var role = roles.apply(part).value();
                            var changed = new TreeMap<String, Integer>();
                            earlier.path(role).forEachEntry((name, version) -> {
                                if (find(secrets, role, name)
                                        .filter(secret -> secret.path("version").asInt() != version.asInt())
                                        .isPresent()) {
                                    changed.put(name, version.asInt());
                                }
                            });
                            changed.forEach((name, version) -> {
                                boolean kept = find(secrets, role, name)
                                        .orElseThrow()
                                        .path("versions")
                                        .valueStream()
                                        .anyMatch(one -> one.path("version").asInt() == version);
                                if (!kept
                                        && !SecretUses.pin(part.definition(), Map.of(name, version))
                                                .equals(part.definition())) {
                                    throw new InvalidReleaseException(
                                            part,
                                            "ran with version %d of the secret '%s', which is no longer kept. Run the files of that release again to use the newest version."
                                                    .formatted(version, name));
                                }
                            });
                            return part.withDefinition((ObjectNode) SecretUses.pin(part.definition(), changed));
                        })
                        .toList());
    }

    /** Returns a sentence on the pinned secrets, with a leading space, or nothing. */
    static String describe(List<Part> parts) {
        var pinned = parts.stream()
                .flatMap(part -> {
                    var names = SecretUses.names(part.definition());
                    return PINNED.matcher(
                                    names.isEmpty() ? "" : part.definition().toString())
                            .results()
                            .filter(match -> names.contains(match.group(1)));
                })
                .map(match -> match.group())
                .distinct()
                .toList();
        return pinned.isEmpty()
                ? ""
                : " Until the next release, it uses these versions of secrets: %s."
                        .formatted(String.join(", ", pinned));
    }

    private static Optional<JsonNode> list(Context context) {
        return context.call("GET", "/moorage/v1/secrets", Map.of(), JsonText.object())
                .map(outcome -> Api.json(outcome).path("secrets"));
    }

    private static Optional<JsonNode> find(JsonNode secrets, String role, String name) {
        return secrets.valueStream()
                .filter(secret -> secret.path("name").asText().equals(name)
                        && secret.path("role").asText().equals(role))
                .findFirst();
    }
}
