package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.cli.client.Json;
import io.moorage.codec.text.SourceMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Merges Compose files and services, as in the section "Merge and override" of the specification. Values keep their nodes, and so
 * the file in which their paths and variables are resolved. Two mounts at one path, or equal ports, are left to their readers.
 */
record Merge(SourceMap source, Map<JsonNode, Setting.Origin> origins) {
    private static final Set<String> REPLACED = Set.of("command", "entrypoint", "test");

    /** A mapping, or a list of NAME=VALUE. */
    private static final Set<String> PAIRS =
            Set.of("environment", "labels", "args", "sysctls", "annotations", "extra_hosts");

    /** A mapping, or a list of its keys. */
    private static final Set<String> NAMES = Set.of("depends_on", "networks");

    private static final Set<String> LISTS = Set.of("env_file", "label_file", "dns", "dns_search", "tmpfs");

    Setting documents(Setting base, Setting override) {
        return override.with(objects(base.json(), override.json(), 2));
    }

    Setting services(Setting base, Setting override) {
        return override.with(objects(base.json(), override.json(), 0));
    }

    /** Returns a shallow copy of a mapping with its lines, tags and origin. Any other value counts as an empty mapping. */
    ObjectNode copy(JsonNode mapping) {
        var copy = inherit(Json.object(), mapping);
        mapping.forEachEntry((key, value) -> source.put(copy, key, value, source.line(mapping, key)));
        source.replacingKeys(mapping).forEach(key -> source.markReplacing(copy, key));
        return copy;
    }

    /** In the first {@code namedLevels}, the keys are sections and names, to which the rules for a service's keys do not apply. */
    private ObjectNode objects(JsonNode base, JsonNode override, int namedLevels) {
        var result = inherit(Json.object(), override);
        var replacing = source.replacingKeys(override);
        replacing.forEach(key -> source.markReplacing(result, key));
        base.forEachEntry((key, value) -> {
            if (!replacing.contains(key)) {
                var over = override.path(key);
                source.put(
                        result,
                        key,
                        over.isMissingNode() ? value : value(namedLevels > 0 ? "" : key, value, over, namedLevels),
                        source.line(over.isMissingNode() ? base : override, key));
            }
        });
        override.forEachEntry((key, value) -> {
            if (!result.has(key)) {
                source.put(result, key, value, source.line(override, key));
            }
        });
        return result;
    }

    private JsonNode value(String key, JsonNode base, JsonNode override, int namedLevels) {
        if (override.isNull()) {
            return base.isContainerNode() && !REPLACED.contains(key) ? base : override;
        } else if (REPLACED.contains(key) || base.isNull()) {
            return override;
        } else if (PAIRS.contains(key) && base.isContainerNode() && override.isContainerNode()) {
            return pairs(base, override);
        } else if (key.equals("build")) {
            return objects(build(base), build(override), 0);
        } else if (NAMES.contains(key) && base.isContainerNode() && override.isContainerNode()) {
            return objects(names(base), names(override), 1);
        } else if (base.isObject() && override.isObject()) {
            return objects(base, override, namedLevels - 1);
        } else if (LISTS.contains(key) || (base.isArray() && override.isArray())) {
            var added = elements(override);
            var kept = elements(base).stream()
                    .filter(old -> added.stream()
                            .noneMatch(
                                    same -> same.equals(old) && (!key.endsWith("_file") || isSameDirectory(same, old))))
                    .toList();
            return inherit(Json.object().arrayNode(), override).addAll(kept).addAll(added);
        }
        return override;
    }

    private boolean isSameDirectory(JsonNode one, JsonNode other) {
        return Optional.ofNullable(origins.get(one))
                .map(Setting.Origin::local)
                .equals(Optional.ofNullable(origins.get(other)).map(Setting.Origin::local));
    }

    private JsonNode pairs(JsonNode base, JsonNode override) {
        var added = entries(override);
        var replaced = new HashSet<>(source.replacingKeys(override));
        added.forEach(entry -> replaced.add(entry.asText().split("=", 2)[0]));
        return inherit(Json.object().arrayNode(), override)
                .addAll(entries(base).stream()
                        .filter(entry -> !replaced.contains(entry.asText().split("=", 2)[0]))
                        .toList())
                .addAll(added);
    }

    /** Writes a mapping as a list of NAME=VALUE. Only in a list are the variables in a name replaced. */
    private List<JsonNode> entries(JsonNode pairs) {
        return pairs.isArray()
                ? Json.elements(pairs)
                : pairs.propertyStream()
                        .flatMap(pair -> elements(pair.getValue()).stream()
                                .map(value -> value.isContainerNode()
                                        ? value
                                        : inherit(
                                                new TextNode(pair.getKey().replace("$", "$$")
                                                        + (value.isNull() ? "" : "=" + value.asText())),
                                                pairs)))
                        .toList();
    }

    private JsonNode names(JsonNode value) {
        if (value.isObject()) {
            return value;
        }
        var mapping = inherit(Json.object(), value);
        value.forEach(name -> mapping.putNull(name.asText()));
        return mapping;
    }

    private JsonNode build(JsonNode value) {
        return value.isObject() ? value : inherit(Json.object(), value).set("context", value);
    }

    private static List<JsonNode> elements(JsonNode value) {
        return value.isArray() ? Json.elements(value) : List.of(value);
    }

    private <T extends JsonNode> T inherit(T node, JsonNode from) {
        Optional.ofNullable(origins.get(from)).ifPresent(origin -> origins.put(node, origin));
        return node;
    }
}
