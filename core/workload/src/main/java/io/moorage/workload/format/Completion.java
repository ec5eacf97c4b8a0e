package io.moorage.workload.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Problems;
import java.util.List;
import java.util.Optional;

/** Validates a definition and returns its complete form, which has all defaults, no shorthand and canonical units. */
final class Completion {
    private final Problems problems;

    Completion(Problems problems) {
        this.problems = problems;
    }

    /** Completes an object that is the scope of its own computed defaults. */
    ObjectNode document(List<Field> fields, JsonNode given) {
        return object(fields, given, "", new Scope(JsonText.object(), Optional.of(JsonText.object())));
    }

    /**
     * The invocation of a value.
     *
     * @param complete the object from which defaults are computed
     * @param inherited if present, each next object is a scope itself, and has these complete values unless it has its own
     */
    private record Scope(ObjectNode complete, Optional<ObjectNode> inherited) {}

    /** Returns the complete form of a field's default. */
    static Optional<JsonNode> defaultOf(Field field, ObjectNode scope, JsonNode siblings) {
        var completion = new Completion(new Problems(Dialect.NATIVE));
        return field.defaultIn(scope, siblings)
                .flatMap(value -> completion.value(field.type(), value, "", new Scope(scope, Optional.empty())));
    }

    private Optional<JsonNode> value(FieldType type, JsonNode given, String path, Scope scope) {
        return switch (type) {
            case FieldType.Any any -> Optional.of(given.deepCopy());
            case FieldType.Single single ->
                single.canonical(given).or(() -> invalid(path, single.expected(given), given));
            case FieldType.Either either
            when either.typeOf(given) instanceof FieldType.Single single
                    && single.canonical(given).isEmpty() -> invalid(path, expected(either, given), given);
            case FieldType.Either either -> value(either.typeOf(given), given, path, scope);
            case FieldType.ListOf list -> list(list, given, path, scope);
            case FieldType.MapOf map -> map(map, given, path, scope);
            case FieldType.Group group
            when given.isObject() || given.isNull() -> Optional.of(object(group.fields(), given, path, scope));
            case FieldType.Group group ->
                group.shorthand().isEmpty()
                        ? invalid(path, "an object", given)
                        : value(group.shorthand().get().type(), given, path, scope)
                                .map(inner -> JsonText.object()
                                        .<JsonNode>set(group.shorthand().get().name(), inner))
                                .map(object -> object(group.fields(), object, path, scope));
        };
    }

    private static String expected(FieldType type, JsonNode given) {
        return switch (type) {
            case FieldType.Single single -> single.expected(given);
            case FieldType.Either either
            when given.isNumber() && either.second() instanceof FieldType.Text -> expected(either.first(), given);
            case FieldType.Either either ->
                expected(either.first(), given) + ", or " + expected(either.second(), given);
            case FieldType.ListOf list -> "a list";
            default -> "an object";
        };
    }

    private Optional<JsonNode> list(FieldType.ListOf type, JsonNode given, String path, Scope scope) {
        var list = JsonText.array();
        if (!given.isArray()) {
            return value(type.element(), given, path, scope).map(list::add);
        }
        if (tooLong(given, type.max(), path)) {
            return Optional.empty();
        }
        for (int i = 0; i < given.size(); i++) {
            value(type.element(), given.get(i), path + "/" + i, scope).ifPresent(list::add);
        }
        return Optional.of(list);
    }

    private Optional<JsonNode> map(FieldType.MapOf type, JsonNode given, String path, Scope scope) {
        if (!given.isObject()) {
            return invalid(path, "an object, as in {%s: ...}".formatted(type.key()), given);
        }
        if (tooLong(given, type.max(), path)) {
            return Optional.empty();
        }
        var map = JsonText.object();
        given.forEachEntry((key, element) -> {
            var at = path + "/" + Cursor.shorten(key);
            if (key.isEmpty() || key.length() > Cursor.NAME_LENGTH_MAX || key.indexOf('\0') >= 0) {
                problems.value(at, "The name must be 1 to %d characters long, without NUL.", Cursor.NAME_LENGTH_MAX);
            } else {
                value(type.element(), element, at, scope).ifPresent(valid -> map.set(key, valid));
            }
        });
        return Optional.of(map);
    }

    private ObjectNode object(List<Field> fields, JsonNode given, String path, Scope outer) {
        var complete = JsonText.object();
        var scope = outer.inherited().isPresent() ? complete : outer.complete();
        var inherited = outer.inherited().orElseGet(JsonText::object);
        var specified = JsonText.object();
        for (var field : fields) {
            var at = path + "/" + field.name();
            var passedOn = Optional.of(field.inherited())
                    .filter(names -> !names.isEmpty())
                    .map(names -> specified.deepCopy().retain(names));
            Optional<JsonNode> value = inherited.optional(field.name()).map(JsonNode::deepCopy);
            if (field.presence() instanceof Field.Presence.Dependent(var sibling, var message)
                    && given.hasNonNull(field.name())
                    && !given.hasNonNull(sibling)) {
                problems.value(at, "%s", message);
            } else if (given.hasNonNull(field.name()) && field.listed()) {
                var own = value(field.type(), given.get(field.name()), at, new Scope(scope, passedOn));
                value = field.type() instanceof FieldType.MapOf && value.orElse(null) instanceof ObjectNode merged
                        ? own.map(entries -> merged.setAll((ObjectNode) entries))
                        : own;
            } else if (given.hasNonNull(field.name())) {
                problems.value(at, "%s", field.description());
            } else if (value.isEmpty() && field.presence() instanceof Field.Presence.Required) {
                problems.value(at, "Is required. %s", field.description());
            }
            value.ifPresent(valid -> specified.set(field.name(), valid));
            value.or(() -> defaultOf(field, scope, complete))
                    .filter(valid -> !isEmptyAsByDefault(field, valid))
                    .ifPresent(valid -> complete.set(field.name(), valid));
            if (complete.has(field.name())) {
                complete.remove(field.inherited());
            }
        }
        given.fieldNames().forEachRemaining(name -> {
            if (fields.stream().noneMatch(field -> field.name().equals(name))) {
                problems.value(
                        path + "/" + Cursor.shorten(name),
                        "Unknown field '%s'. %s",
                        Cursor.shorten(name),
                        advice(name, fields));
            }
        });
        return complete;
    }

    private static boolean isEmptyAsByDefault(Field field, JsonNode value) {
        return value.isEmpty()
                && field.presence() instanceof Field.Presence.Absent
                && (field.type() instanceof FieldType.ListOf || field.type() instanceof FieldType.MapOf);
    }

    private static String advice(String name, List<Field> fields) {
        var listed = fields.stream().filter(Field::listed).toList();
        var names = listed.stream().map(Field::name).toList();
        return listed.stream()
                .filter(field -> field.olderNames().contains(name))
                .map(field -> "Use '%s' in this format.".formatted(field.name()))
                .findFirst()
                .or(() -> listed.stream()
                        .filter(field -> field.type() instanceof FieldType.Group group
                                && group.fields().stream()
                                        .anyMatch(inner -> inner.name().equals(name)))
                        .map(field -> "It belongs inside '%s'; check the indentation.".formatted(field.name()))
                        .findFirst()
                        .filter(any -> !names.contains(name + "s")))
                .or(() -> Spelling.nearest(name, names).map("Did you mean '%s'?"::formatted))
                .orElse("The fields are: %s.".formatted(String.join(", ", names)));
    }

    private boolean tooLong(JsonNode given, int max, String path) {
        if (given.size() > max) {
            problems.value(path, "Too many entries: %d (limit %d).", given.size(), max);
        }
        return given.size() > max;
    }

    private Optional<JsonNode> invalid(String path, String expected, JsonNode given) {
        // Long text may be a credential that was meant for a task.
        boolean shown = given.isValueNode() && !given.isNull() && given.asText().length() <= 30;
        problems.value(path, "Must be %s%s.", expected, shown ? "; got " + given : "");
        return Optional.empty();
    }
}
