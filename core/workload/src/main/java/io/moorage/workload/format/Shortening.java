package io.moorage.workload.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Optional;

/** Turns a complete definition into the shortest one that means the same. It is the inverse of {@link Completion}. */
final class Shortening {
    private Shortening() {}

    static ObjectNode object(List<Field> fields, JsonNode complete, ObjectNode scope) {
        var brief = JsonText.object();
        for (var field : fields) {
            var value = complete.path(field.name());
            if (!value.isMissingNode()
                    && !Completion.defaultOf(field, scope, complete).equals(Optional.of(value))) {
                brief.set(
                        field.name(),
                        value(
                                field.type(),
                                value,
                                field.inherited().isEmpty() ? Optional.of(scope) : Optional.empty()));
                moveUpEqualValues(field, brief);
            }
        }
        return brief;
    }

    /** The scope is empty for elements that are their own scope. */
    private static JsonNode value(FieldType type, JsonNode complete, Optional<ObjectNode> scope) {
        return switch (type) {
            case FieldType.Single single -> complete;
            case FieldType.Any any -> complete.deepCopy();
            case FieldType.Either either -> {
                var chosen = either.typeOf(complete);
                var brief = value(chosen, complete, scope);
                // The short form can be a word of the other type, such as 'none' for a health check's path.
                yield either.typeOf(brief).equals(chosen) ? brief : complete.deepCopy();
            }
            case FieldType.ListOf list ->
                JsonText.array()
                        .addAll(complete.valueStream()
                                .map(element -> value(list.element(), element, scope))
                                .toList());
            case FieldType.MapOf map -> {
                var brief = JsonText.object();
                complete.forEachEntry((key, element) -> brief.set(key, value(map.element(), element, scope)));
                yield brief;
            }
            case FieldType.Group group -> {
                var brief = object(group.fields(), complete, scope.orElse((ObjectNode) complete));
                yield group.shorthand()
                        .flatMap(field -> brief.optional(field.name()))
                        .filter(inner -> brief.size() == 1 && !inner.isObject())
                        .orElse(brief);
            }
        };
    }

    /** Writes a value that all inheriting elements have only once, before them. */
    private static void moveUpEqualValues(Field field, ObjectNode brief) {
        var elements = brief.get(field.name());
        if (field.inherited().isEmpty() || elements.size() < 2) {
            return;
        }
        brief.remove(field.name());
        for (var name : field.inherited()) {
            var values = elements.valueStream()
                    .map(element -> element.path(name))
                    .distinct()
                    .toList();
            if (values.size() == 1 && !values.getFirst().isMissingNode()) {
                brief.set(name, values.getFirst());
                elements.forEach(element -> ((ObjectNode) element).remove(name));
            }
        }
        brief.set(field.name(), elements);
    }
}
