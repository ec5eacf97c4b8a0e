package io.moorage.engines.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.workload.format.Layers;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import io.moorage.workload.kind.KindFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts a cluster from the older syntax to the format {@code moorage: 1}. */
public final class FormatConversion {
    private static final Layers LAYERS = ComponentFields.LAYERS;

    private final ClusterSpec spec;
    private final SortedMap<String, ObjectNode> components = new TreeMap<>();
    private final List<String> lost = new ArrayList<>();

    private FormatConversion(ClusterSpec spec) {
        this.spec = spec;
        spec.components()
                .forEach((name, component) -> components.put(name, ComponentFields.write(component, lost::add)));
    }

    /** Returns a definition that has only its ID and role. */
    public static ObjectNode start(String id, Role role) {
        var definition = BundledFields.engine().begin(id);
        return role.equals(Role.DEFAULT) ? definition : definition.put("role", role.value());
    }

    /**
     * Converts a stored cluster, whose components keep their digests. Returns empty if that would change a setting.
     *
     * @param start the new definition's ID and role
     */
    static Optional<StoredForm> migrate(ObjectNode start, StoredForm older) {
        var problems = new Problems(Dialect.NATIVE);
        var running = ClusterReader.read(older.template(), older.definition(), problems);
        if (!problems.all().isEmpty()) {
            return Optional.empty();
        }
        var converted = convert(start, older.template(), older.definition());
        var definition =
                BundledFields.engine().read(converted.definition(), problems).json();
        if (!problems.all().isEmpty() || !converted.lost().isEmpty()) {
            return Optional.empty();
        }
        var template = definition.get("template").isObject()
                ? FormatTemplates.complete(definition.get("template"))
                : OlderTemplates.toFormat(older.template());
        FormatTemplates.keepDigests(template, running);
        StoredForm.setImported(template, true);
        var result = ClusterReader.read(template, definition, problems);
        return Optional.of(new StoredForm(template, definition))
                .filter(any -> problems.all().isEmpty() && new FormatConversion(running).equalsSpec(result));
    }

    /**
     * Converts a valid definition. The result names its bundled template and has only the differences. If the definition deletes
     * a value of the template, which the format cannot, the result contains the whole template instead.
     *
     * @param start the new definition's ID and role
     */
    public static KindFormat.Described convert(ObjectNode start, JsonNode template, JsonNode older) {
        var conversion = new FormatConversion(ClusterReader.read(template, older, new Problems(Dialect.NATIVE)));
        var definition = older.optional("template")
                .filter(JsonNode::isTextual)
                .flatMap(name -> conversion.onTemplate(
                        start.deepCopy().set("template", name), OlderTemplates.toFormat(template)))
                .orElseGet(() -> conversion.withOwnTemplate(start.deepCopy()));
        if (definition.path("template").asText().equals("flink")) {
            definition.put("highAvailability", false);
        }
        conversion.spec.protect().ifPresent(protect -> definition.put("protected", protect));
        return new KindFormat.Described(definition, true, conversion.lost);
    }

    private Optional<ObjectNode> onTemplate(ObjectNode definition, ObjectNode template) {
        var layers = new TreeMap<String, ObjectNode>();
        var known = template.path(ClusterReader.COMPONENTS);
        components.forEach((name, wanted) ->
                layers.put(name, overrides(LAYERS.merge(List.of(template, known.path(name))), wanted)));
        write(definition, layers);
        var own = definition.withObjectProperty(ClusterReader.COMPONENTS).removeIf(JsonNode::isEmpty);
        components.forEach((name, wanted) -> {
            if (!known.has(name)) {
                own.withObjectProperty(name).set("command", wanted.get("command"));
            }
        });
        Map.of("endpoints", spec.endpoints(), "hints", spec.hints())
                .forEach((field, texts) -> texts.forEach((name, text) -> {
                    if (!template.path(field).path(name).asText().equals(text)) {
                        definition.withObjectProperty(field).put(name, text);
                    }
                }));
        var result = ClusterReader.read(template, definition, new Problems(Dialect.NATIVE));
        return Optional.of(definition).filter(any -> equalsSpec(result));
    }

    private boolean equalsSpec(ClusterSpec other) {
        return other.name().equals(spec.name())
                && other.endpoints().equals(spec.endpoints())
                && other.hints().equals(spec.hints())
                && new FormatConversion(other).components.equals(components);
    }

    private ObjectNode withOwnTemplate(ObjectNode definition) {
        var template = definition.putObject("template");
        var defaults = ComponentFields.defaults();
        var layers = new TreeMap<String, ObjectNode>();
        components.forEach((name, wanted) -> layers.put(name, overrides(defaults, wanted)));
        write(template, layers);
        OlderTemplates.writeClusterFields(template, spec);
        Stream.of("endpoints", "hints")
                .filter(field -> template.get(field).isEmpty())
                .forEach(template::remove);
        return definition;
    }

    /** Writes what all components have at the top level, and the rest in {@code components}. */
    private static void write(ObjectNode target, SortedMap<String, ObjectNode> layers) {
        var shared = layers.size() < 2
                ? JsonText.object()
                : LAYERS.common(layers.values())
                        .remove(List.of(ComponentFields.INSTANCES, ComponentFields.SCALE, ClusterReader.REVOCABLE));
        target.setAll(shared);
        layers.forEach((name, layer) ->
                target.withObjectProperty(ClusterReader.COMPONENTS).set(name, LAYERS.difference(shared, layer)));
    }

    /** Returns the layer that turns one component into another. Empty text and lists replace those that the other lacks. */
    static ObjectNode overrides(JsonNode lower, ObjectNode wanted) {
        var padded = wanted.deepCopy();
        lower.forEachEntry((name, value) -> {
            if (!wanted.has(name) && value.isArray()) {
                padded.putArray(name);
            } else if (!wanted.has(name) && value.isTextual()) {
                padded.put(name, "");
            }
        });
        return LAYERS.difference(lower, padded);
    }
}
