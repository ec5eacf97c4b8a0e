package io.moorage.cli.workload.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.workload.spec.ServicePaths;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/** Moves the settings of Marathon's groups into their services, because the format {@code moorage: 1} has no groups. */
final class GroupSettings {
    private GroupSettings() {}

    /**
     * Adds the role and the dependencies of the enclosing groups to a converted service.
     *
     * @param groups the settings of the enclosing groups, with absolute IDs
     * @param exists tests for the path of a service or group
     */
    static void apply(ObjectNode service, List<JsonNode> groups, Predicate<String> exists) {
        var after = new LinkedHashSet<>(
                service.path("after").isTextual()
                        ? List.of(service.get("after").asText())
                        : Json.texts(service.path("after")));
        for (var group : groups) {
            var id = group.path("id").asText();
            for (var dependency : Json.texts(group.path("dependencies"))) {
                var paths = ServicePaths.candidates(id, dependency);
                paths.stream()
                        .filter(exists)
                        .findFirst()
                        .or(() -> paths.stream().findFirst())
                        .ifPresent(after::add);
            }
            if (group.path("enforceRole").asBoolean() && id.lastIndexOf('/') == 0 && !service.has("role")) {
                service.put("role", id.substring(1));
            }
        }
        if (groups.stream().anyMatch(group -> !group.path("dependencies").isEmpty())) {
            after.forEach(service.putArray("after")::add);
        }
    }
}
