package io.moorage.protocol.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts JSON to a record. Jackson's data binding is not used, because loading it would slow down every CLI command,
 * and its errors name Java types.
 */
public enum RecordReader {
    /** Throws {@link IllegalArgumentException} for an unknown field, a missing one or a value of the wrong type. */
    REQUEST,
    /** Ignores the fields of a later version, and reads those that an earlier version lacks as zero or empty. */
    RESPONSE;

    public <T> T read(JsonNode json, Class<T> type) {
        rejectUnknown(json, type);
        return record(json, type);
    }

    public static Set<String> fieldNames(Class<?> type) {
        return names(type).collect(Collectors.toSet());
    }

    private void rejectUnknown(JsonNode json, Class<?> type) {
        if (this == RESPONSE) {
            return;
        }
        var known = names(type).sorted().toList();
        for (var field : json.properties()) {
            if (!known.contains(field.getKey())) {
                throw new IllegalArgumentException(
                        "Unknown field '%s'. Valid fields: %s.".formatted(field.getKey(), String.join(", ", known)));
            }
        }
    }

    private static Stream<String> names(Class<?> type) {
        return Property.of(type).stream()
                .flatMap(property ->
                        property.inline() ? names(Property.raw(property.type())) : Stream.of(property.name()));
    }

    private <T> T record(JsonNode json, Class<T> type) {
        var properties = Property.of(type);
        var types = new Class<?>[properties.size()];
        var values = new Object[properties.size()];
        for (int i = 0; i < values.length; i++) {
            types[i] = properties.get(i).component().getType();
            values[i] = field(json, properties.get(i));
        }
        try {
            return type.getDeclaredConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && e.getCause() instanceof IllegalArgumentException invalid) {
                throw invalid;
            }
            throw new LinkageError("Cannot create a '%s'.".formatted(type), e);
        }
    }

    private Object field(JsonNode object, Property property) {
        if (property.inline()) {
            var type = Property.raw(property.type());
            if (!property.optional()) {
                return record(object, type);
            }
            return names(type).anyMatch(object::has) ? Optional.of(record(object, type)) : Optional.empty();
        }
        var json = object.path(property.name());
        boolean absent = json.isMissingNode() || (json.isNull() && (this == RESPONSE || property.acceptsNull()));
        if (property.optional() && absent) {
            return Optional.empty();
        }
        var expected = property.details().map(Field::expected).orElse("");
        var value = value(json, property.type(), property.name(), expected);
        return property.optional() ? Optional.of(value) : value;
    }

    private Object value(JsonNode json, Type type, String name, String expected) {
        var shape = Shape.of(type);
        if (this == REQUEST && !matches(json, type)) {
            throw new IllegalArgumentException(
                    "'%s' must be %s.".formatted(name, expected.isEmpty() ? describe(json, type) : expected));
        }
        return switch (shape) {
            case TEXT -> json.asText("");
            case FLAG -> json.asBoolean();
            case INT -> json.asInt();
            case LONG -> json.asLong();
            case NUMBER -> json.asDouble();
            case SECONDS -> Duration.ofMillis(Math.round(json.asDouble() * 1000));
            case TIME -> time(json).orElse(Instant.EPOCH);
            case TREE -> json;
            case LIST -> list(json, Property.element(type), name);
            case MAP -> map(json, Property.element(type));
            case RECORD -> read(json, Property.raw(type));
        };
    }

    private List<Object> list(JsonNode json, Type element, String name) {
        return json.isArray()
                ? json.valueStream().map(item -> value(item, element, name, "")).toList()
                : List.of();
    }

    private Map<String, Object> map(JsonNode json, Type element) {
        var map = new LinkedHashMap<String, Object>();
        json.forEachEntry((key, entry) -> map.put(key, value(entry, element, key, "")));
        return Collections.unmodifiableMap(map);
    }

    private static boolean matches(JsonNode json, Type type) {
        return switch (Shape.of(type)) {
            case TEXT -> json.isTextual();
            case FLAG -> json.isBoolean();
            case INT -> json.canConvertToExactIntegral() && json.canConvertToInt();
            case LONG -> json.canConvertToExactIntegral() && json.canConvertToLong();
            case NUMBER -> json.isNumber();
            case SECONDS -> json.isNumber() && Math.abs(json.asDouble()) <= Integer.MAX_VALUE;
            case TIME -> time(json).isPresent();
            case TREE -> !json.isMissingNode();
            case LIST -> json.isArray() && json.valueStream().allMatch(item -> matches(item, Property.element(type)));
            case MAP, RECORD -> json.isObject();
        };
    }

    private static String describe(JsonNode json, Type type) {
        var shape = Shape.of(type);
        return switch (shape) {
            case LIST -> "a list of %ss".formatted(Shape.of(Property.element(type)).schemaType);
            case INT, LONG -> json.isNumber() ? shape.expected : Shape.NUMBER.expected;
            default -> shape.expected;
        };
    }

    private static Optional<Instant> time(JsonNode json) {
        try {
            return Optional.of(OffsetDateTime.parse(json.asText()).toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
