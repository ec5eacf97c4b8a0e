package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The secrets whose values a Compose file gives. The definitions have only their names, and {@code moor run} stores them. */
final class ProjectSecrets {
    private final Map<String, String> values = new HashMap<>();
    private final String project;

    /** A secret to store, in the caller's default role if it has none. */
    record Secret(Optional<String> role, String name, String base64) {
        @Override
        public String toString() {
            return name;
        }
    }

    ProjectSecrets(String project) {
        this.project = project;
    }

    /** Returns the name under which the value will be stored. */
    String add(String key, byte[] value) {
        var name = "compose/%s/%s".formatted(project, key);
        values.put(name, Base64.getEncoder().encodeToString(value));
        return name;
    }

    /** Returns each secret once for every role that uses it. */
    List<Secret> usedBy(List<Service> services) {
        return services.stream()
                .flatMap(service -> service.json().findValuesAsText("secret").stream()
                        .filter(values::containsKey)
                        .map(name -> new Secret(
                                service.json()
                                        .optional("role")
                                        .or(() -> service.stored().optional("role"))
                                        .map(JsonNode::asText),
                                name,
                                values.getOrDefault(name, ""))))
                .distinct()
                .toList();
    }
}
