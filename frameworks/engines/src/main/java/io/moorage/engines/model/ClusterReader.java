package io.moorage.engines.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Merges a definition with its template and validates the result. It reads the older syntax for imports, and leaves the format to {@link FormatReader}. */
public final class ClusterReader {
    public static final int TASKS_MAX = 2000;
    public static final int DEMAND_MAX = 100;
    static final String REVOCABLE = "revocable";
    private static final String PROTECTED = "protected";
    static final String COMPONENTS = "components";
    private static final List<String> CLUSTER_FIELDS =
            List.of("kind", "id", "role", "template", "name", COMPONENTS, "endpoints", "hints", PROTECTED);

    private ClusterReader() {}

    /** Returns a result that is meaningful only if there are no problems. Each stage needs the previous one to pass. */
    public static ClusterSpec read(JsonNode template, JsonNode definition, Problems problems) {
        if (FieldTable.selects(definition)) {
            return new FormatReader(template, definition).read(problems);
        }
        var root = new Cursor(merge(template, definition), problems);
        CLUSTER_FIELDS.forEach(root::get);
        // Reports an error in a shared field once, at the place where the user wrote it.
        new ComponentReader().component("", root);
        var components = new LinkedHashMap<String, Component>();
        var spec = new ClusterSpec(
                root.text("name", "engine", Cursor.NAME_LENGTH_MAX),
                Collections.unmodifiableMap(components),
                root.textByName("endpoints", ComponentReader.ENTRIES_MAX),
                root.textByName("hints", ComponentReader.ENTRIES_MAX),
                root.has(PROTECTED) ? Optional.of(root.bool(PROTECTED, false)) : Optional.empty());
        checkEngineName(spec.name(), root, "name");
        var names = root.entries(COMPONENTS, ComponentReader.ENTRIES_MAX);
        names.forEach((name, entry) -> {
            ComponentReader.checkName(name, entry);
            if (!entry.node().isObject()) {
                entry.invalid("Must be an object.");
            } else if (template.has(COMPONENTS) && !template.get(COMPONENTS).has(name) && !entry.has("command")) {
                entry.invalid(
                        "The template has no such component. Use one of %s, or add a 'command'.",
                        template.get(COMPONENTS)
                                .propertyStream()
                                .map(Map.Entry::getKey)
                                .toList());
            }
        });
        if (problems.all().isEmpty()) {
            order(readComponents(template, definition, names.keySet(), problems), components, root);
        }
        if (problems.all().isEmpty()) {
            new ClusterRules(spec, root).check();
        }
        return spec;
    }

    static void checkEngineName(String name, Cursor root, String field) {
        if (!name.matches("[a-z][a-z0-9_-]{0,62}")) {
            root.invalidAt(field, "Must be a lower-case letter and up to 62 more letters, digits, '-' or '_'.");
        }
    }

    private static Map<String, Component> readComponents(
            JsonNode template, JsonNode definition, Set<String> names, Problems problems) {
        var merged = JsonText.object();
        for (var name : names) {
            var inTemplate = template.path(COMPONENTS).path(name);
            var inDefinition = definition.path(COMPONENTS).path(name);
            var component = merge(shared(template), inTemplate, shared(definition), inDefinition);
            // The cluster's "revocable" applies only to the workers that can be evicted.
            if (!inTemplate.has(REVOCABLE)
                    && !inDefinition.has(REVOCABLE)
                    && (!component.path("scalable").asBoolean()
                            || component.path("volume").asInt() > 0)) {
                component.remove(REVOCABLE);
            }
            merged.withObjectProperty(COMPONENTS).set(name, component);
        }
        var components = new TreeMap<String, Component>();
        new Cursor(merged, problems)
                .entries(COMPONENTS, names.size())
                .forEach((name, json) -> components.put(name, new ComponentReader().component(name, json)));
        return components;
    }

    static void order(Map<String, Component> unordered, Map<String, Component> ordered, Cursor root) {
        for (int round = 0; round < unordered.size(); round++) {
            for (var component : unordered.values()) {
                if (ordered.keySet().containsAll(component.dependencies())) {
                    ordered.put(component.name(), component);
                }
            }
        }
        for (var component : unordered.values()) {
            component.dependencies().stream()
                    .filter(other -> !ordered.containsKey(other))
                    .forEach(other -> root.invalidAt(
                            COMPONENTS + "/" + component.name(),
                            "Depends on '%s', which %s.",
                            other,
                            unordered.containsKey(other)
                                    ? "can never start; check 'after' and 'uses' for a cycle"
                                    : "is not a component"));
        }
    }

    private static JsonNode shared(JsonNode json) {
        return json.<ObjectNode>deepCopy().remove(CLUSTER_FIELDS);
    }

    /** Applies each layer to the previous ones as a JSON Merge Patch (RFC 7386). */
    private static ObjectNode merge(JsonNode... layers) {
        var merged = JsonText.object();
        for (var layer : layers) {
            patch(merged, layer);
        }
        return merged;
    }

    private static void patch(ObjectNode target, JsonNode layer) {
        layer.forEachEntry((name, value) -> {
            if (value.isNull()) {
                target.remove(name);
            } else if (value.isObject()) {
                patch(target.get(name) instanceof ObjectNode existing ? existing : target.putObject(name), value);
            } else {
                target.set(name, value);
            }
        });
    }
}
