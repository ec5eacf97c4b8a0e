package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.Outcome;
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

    /** Returns empty until the lists have arrived. A submitter who may not list secrets pins none. */
    static Optional<JsonNode> inUse(List<Part> parts, Function<Part, Role> roles, Context context) {
        var versions = JsonText.object();
        boolean complete = true;
        for (var part : parts) {
            for (var name : SecretUses.names(part.definition())) {
                var role = roles.apply(part);
                var list = list(role, context);
                complete &= list.isPresent();
                list.flatMap(outcome -> find(outcome, role, name))
                        .ifPresent(secret ->
                                versions.withObjectProperty(role.value()).set(name, secret.path("version")));
            }
        }
        return complete ? Optional.of(versions) : Optional.empty();
    }

    /** Pins the secrets that have changed since a release. Returns empty until the lists have arrived. */
    static Optional<List<Part>> restore(
            List<Part> parts, Function<Part, Role> roles, JsonNode earlier, Context context) {
        var restored = parts.stream()
                .map(part -> restore(part, roles.apply(part), earlier, context))
                .toList();
        return restored.contains(Optional.empty())
                ? Optional.empty()
                : Optional.of(restored.stream().map(Optional::orElseThrow).toList());
    }

    private static Optional<Part> restore(Part part, Role role, JsonNode earlier, Context context) {
        var changed = new TreeMap<String, Integer>();
        for (var name : SecretUses.names(part.definition())) {
            int version = earlier.path(role.value()).path(name).asInt();
            if (version == 0
                    || SecretUses.pin(part.definition(), Map.of(name, version)).equals(part.definition())) {
                continue;
            }
            var list = list(role, context);
            if (list.isEmpty()) {
                return Optional.empty();
            }
            var secret = find(list.get(), role, name)
                    .filter(found -> found.path("versions")
                            .valueStream()
                            .anyMatch(one -> one.path("version").asInt() == version))
                    .orElseThrow(() -> new InvalidReleaseException(
                            part,
                            "ran with version %d of the secret '%s', which is gone or which you may not list. To use the newest version, run the files of that release again."
                                    .formatted(version, name)));
            if (secret.path("version").asInt() != version) {
                changed.put(name, version);
            }
        }
        return Optional.of(
                changed.isEmpty()
                        ? part
                        : part.withDefinition((ObjectNode) SecretUses.pin(part.definition(), changed)));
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

    private static Optional<Outcome> list(Role role, Context context) {
        return context.call("GET", "/moorage/v1/secrets", Map.of("role", role.value()), JsonText.object());
    }

    private static Optional<JsonNode> find(Outcome list, Role role, String name) {
        return list.json()
                .path("secrets")
                .valueStream()
                .filter(secret -> secret.path("name").asText().equals(name)
                        && secret.path("role").asText().equals(role.value()))
                .findFirst();
    }
}
