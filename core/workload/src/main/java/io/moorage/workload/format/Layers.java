package io.moorage.workload.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Internal;
import io.moorage.workload.json.JsonText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Arithmetic on objects that override each other, such as a template and a definition. A higher layer adds entries to a map, and
 * replaces any other value. Other keys than those of the fields are ignored.
 */
@Internal
public record Layers(List<Field> fields) {
    public Layers {
        fields = List.copyOf(fields);
    }

    /** Merges layers, of which the last has the highest priority. */
    public ObjectNode merge(List<? extends JsonNode> layers) {
        var merged = JsonText.object();
        for (var field : fields) {
            layers.stream()
                    .flatMap(layer -> layer.optional(field.name()).stream())
                    .reduce((lower, upper) -> merge(field.type(), lower, upper))
                    .ifPresent(value -> merged.set(field.name(), value.deepCopy()));
        }
        return merged;
    }

    private static JsonNode merge(FieldType type, JsonNode lower, JsonNode upper) {
        return entries(type, lower, upper)
                .<JsonNode>map(entry -> {
                    ObjectNode merged = lower.deepCopy();
                    upper.forEachEntry((key, value) -> merged.set(key, merge(entry, lower.path(key), value)));
                    return merged;
                })
                .orElse(upper);
    }

    /** Returns the smallest layer that gives {@code lower} the values of {@code wanted}. A layer cannot remove a value. */
    public ObjectNode difference(JsonNode lower, JsonNode wanted) {
        var layer = JsonText.object();
        for (var field : fields) {
            wanted.optional(field.name())
                    .flatMap(value -> difference(field.type(), lower.path(field.name()), value))
                    .ifPresent(value -> layer.set(field.name(), value.deepCopy()));
        }
        return layer;
    }

    private static Optional<JsonNode> difference(FieldType type, JsonNode lower, JsonNode wanted) {
        var entry = entries(type, lower, wanted);
        if (entry.isEmpty()) {
            return Optional.of(wanted).filter(value -> !value.equals(lower));
        }
        var changed = JsonText.object();
        wanted.forEachEntry((key, value) ->
                difference(entry.get(), lower.path(key), value).ifPresent(part -> changed.set(key, part)));
        return Optional.<JsonNode>of(changed).filter(value -> !value.isEmpty());
    }

    /** Returns the values, and the entries of maps, that all layers have. */
    public ObjectNode common(Collection<? extends JsonNode> layers) {
        var shared = JsonText.object();
        for (var field : fields) {
            layers.stream()
                    .map(layer -> layer.path(field.name()))
                    .reduce((one, other) -> common(field.type(), one, other))
                    .filter(value -> !value.isMissingNode())
                    .ifPresent(value -> shared.set(field.name(), value.deepCopy()));
        }
        return shared;
    }

    private static JsonNode common(FieldType type, JsonNode one, JsonNode other) {
        var entry = entries(type, one, other);
        if (entry.isEmpty()) {
            return one.equals(other) ? one : MissingNode.getInstance();
        }
        var shared = JsonText.object();
        one.forEachEntry((key, value) -> shared.set(key, common(entry.get(), value, other.path(key))));
        shared.removeIf(JsonNode::isMissingNode);
        return shared.isEmpty() ? MissingNode.getInstance() : shared;
    }

    /** Returns the type of the entries if both values are maps. */
    private static Optional<FieldType> entries(FieldType type, JsonNode one, JsonNode other) {
        if (!one.isObject() || !other.isObject()) {
            return Optional.empty();
        }
        if (type instanceof FieldType.Either either) {
            return entries(either.typeOf(other), one, other);
        }
        return type instanceof FieldType.MapOf map ? Optional.of(map.element()) : Optional.empty();
    }
}
