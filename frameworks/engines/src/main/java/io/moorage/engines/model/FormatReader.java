package io.moorage.engines.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Merges a definition in the format {@code moorage: 1} with its template and validates the result. It also reads stored
 * definitions.
 *
 * @param template one of {@link FormatTemplates}
 */
record FormatReader(JsonNode template, JsonNode definition) {
    private static final String COMPONENTS = ClusterReader.COMPONENTS;
    private static final List<String> FOR_WORKERS =
            List.of(ComponentFields.INSTANCES, ComponentFields.SCALE, ClusterReader.REVOCABLE);

    /** The component of an engine that replicates its data by itself. By default, it takes no snapshots and starts empty after a loss. */
    private static final Map<String, String> REPLICATED = Map.of("hadoop", "datanode");

    /** The names that {@link ClusterRules} has for fields of the format. */
    private static final Map<String, String> OLDER_NAMES =
            Map.of("count", ComponentFields.INSTANCES, "max", ComponentFields.SCALE, "files", "config");

    /** Returns a result that is meaningful only if there are no problems. */
    ClusterSpec read(Problems problems) {
        var root = new Cursor(definition, problems);
        var components = new LinkedHashMap<String, Component>();
        var spec = new ClusterSpec(
                template.path("name").asText(),
                Collections.unmodifiableMap(components),
                texts("endpoints"),
                texts("hints"),
                definition
                        .optional("protected")
                        .or(() -> template.optional("protected"))
                        .map(JsonNode::asBoolean));
        ClusterReader.checkEngineName(spec.name(), root, "template/name");
        var found = new Problems(Dialect.NATIVE);
        var merged = ComponentFields.MERGED.read(mergeComponents(root), found).objectByName(COMPONENTS);
        if (found.all().isEmpty() && problems.all().isEmpty()) {
            var unordered = new TreeMap<String, Component>();
            merged.forEach((name, json) -> unordered.put(
                    name, ComponentFields.read(name, json, any -> true, FormatTemplates.digest(template, name))));
            ClusterReader.order(unordered, components, new Cursor(definition, found));
        }
        if (found.all().isEmpty() && problems.all().isEmpty()) {
            var violations = new Problems(Dialect.NATIVE);
            new ClusterRules(spec, new Cursor(definition, violations)).check();
            relocate(violations, OLDER_NAMES, problems);
            // The variables that 'files' may use are known only now.
            merged.forEach((name, json) -> {
                if (json.has("files")) {
                    var unused =
                            ComponentFields.task(json, ClusterRules.variables(spec, spec.component(name))::containsKey);
                }
            });
            checkWorkerFields(spec, root);
        }
        relocate(found, Map.of(), problems);
        return spec;
    }

    private SortedMap<String, String> texts(String field) {
        var texts = new TreeMap<String, String>();
        List.of(template, definition)
                .forEach(layer -> layer.path(field).forEachEntry((name, text) -> texts.put(name, text.asText())));
        return texts;
    }

    private ObjectNode mergeComponents(Cursor root) {
        var document = ComponentFields.MERGED.begin("engine");
        definition.optional("role").ifPresent(role -> document.set("role", role));
        var components = document.putObject(COMPONENTS);
        var known = template.path(COMPONENTS)
                .propertyStream()
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        known.forEach(name -> components.set(name, merge(name)));
        definition.path(COMPONENTS).forEachEntry((name, own) -> {
            if (!known.isEmpty() && !known.contains(name) && !own.has("command")) {
                root.invalidAt(
                        COMPONENTS + "/" + name,
                        "The template has no such component. Use one of %s, or add a 'command'.",
                        known);
            }
            components.set(name, merge(name));
        });
        for (var prefix : List.of("", "/template")) {
            checkOneCount(prefix, root);
            definition
                    .at(prefix + "/components")
                    .fieldNames()
                    .forEachRemaining(name -> checkOneCount(prefix + "/components/" + name, root));
        }
        return document;
    }

    private void checkOneCount(String path, Cursor root) {
        if (definition.at(path).has(ComponentFields.INSTANCES)
                && definition.at(path).has(ComponentFields.SCALE)) {
            root.problems()
                    .value(
                            path + "/scale",
                            "Cannot be combined with 'instances'. Use 'min' for the instances that always run.");
        }
    }

    private void checkWorkerFields(ClusterSpec spec, Cursor root) {
        if (spec.components().values().stream()
                .noneMatch(component -> component.scaling().scalable())) {
            Stream.of(ComponentFields.INSTANCES, ComponentFields.SCALE)
                    .filter(definition::has)
                    .forEach(name -> root.invalidAt(name, "Needs a scalable component."));
        }
    }

    private ObjectNode merge(String name) {
        var inTemplate = template.path(COMPONENTS).path(name);
        var inDefinition = definition.path(COMPONENTS).path(name);
        var all = ComponentFields.LAYERS.merge(List.of(template, inTemplate, definition, inDefinition));
        var hidden = !all.path("scalable").asBoolean()
                ? FOR_WORKERS
                : all.at("/volumes/data").has("size") ? List.of(ClusterReader.REVOCABLE) : List.<String>of();
        var layers = List.of(without(template, hidden), inTemplate, without(definition, hidden), inDefinition);
        var merged = ComponentFields.LAYERS.merge(layers);
        ComponentFields.ownVolume(merged).ifPresent(volume -> {
            FormatTemplates.volumeName(template, name).ifPresent(given -> volume.put("name", given));
            if (name.equals(REPLICATED.get(template.path("name").asText())) && !volume.has("name")) {
                volume.putIfAbsent("snapshots", volume.objectNode().put("every", "off"));
                volume.putIfAbsent("recover", volume.objectNode().put("empty", true));
            }
        });
        if (name.equals(JobField.NAME) && JobField.isIn(definition)) {
            JobField.addTo(merged, definition.get(JobField.NAME));
        }
        // The highest layer with 'instances' or 'scale' decides, and an omitted 'min' comes from below.
        int count = 1;
        for (var layer : layers) {
            count = layer.at("/scale/min")
                    .asInt(layer.path(ComponentFields.INSTANCES).asInt(count));
            if (layer.has(ComponentFields.SCALE)) {
                merged.putObject(ComponentFields.SCALE).put("min", count).set("max", layer.at("/scale/max"));
            } else if (layer.has(ComponentFields.INSTANCES)) {
                merged.remove(ComponentFields.SCALE);
            }
        }
        return merged;
    }

    private static JsonNode without(JsonNode layer, List<String> fields) {
        return JsonText.object().<ObjectNode>setAll((ObjectNode) layer).remove(fields);
    }

    /** Reports each error in a merged component once, at the place where the user wrote the field. */
    private void relocate(Problems found, Map<String, String> names, Problems problems) {
        for (var problem : found.all()) {
            var parts = problem.path().split("/", 5);
            var path = problem.path();
            if (parts.length > 3 && parts[1].equals(COMPONENTS)) {
                var component = "/components/" + parts[2];
                var field = "/" + names.getOrDefault(parts[3], parts[3]);
                path = Stream.of(component, "", "/template" + component, "/template")
                                .filter(layer -> !definition.at(layer + field).isMissingNode())
                                .findFirst()
                                .orElse(component)
                        + field
                        + (parts.length > 4 ? "/" + parts[4] : "");
            }
            var moved = new Problems.Problem(path, problem.message(), problem.wrongType());
            if (!problems.all().contains(moved)) {
                problems.add(moved);
            }
        }
    }
}
