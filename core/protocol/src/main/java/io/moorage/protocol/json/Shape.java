package io.moorage.protocol.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The Java types that a record of the API may contain. A {@code Duration} is a number of seconds. */
enum Shape {
    TEXT("string", "a string"),
    FLAG("boolean", "true or false"),
    INT("integer", "an integer"),
    LONG("integer", "an integer"),
    NUMBER("number", "a number"),
    SECONDS("number", "a number of seconds"),
    TIME("string", "a timestamp such as 2026-01-31T22:00:00Z"),
    LIST("array", "a list"),
    MAP("object", "an object"),
    RECORD("object", "an object"),
    TREE("object", "present");

    private static final Map<Class<?>, Shape> OF_CLASS = Map.ofEntries(
            Map.entry(String.class, TEXT),
            Map.entry(boolean.class, FLAG),
            Map.entry(Boolean.class, FLAG),
            Map.entry(int.class, INT),
            Map.entry(Integer.class, INT),
            Map.entry(long.class, LONG),
            Map.entry(Long.class, LONG),
            Map.entry(double.class, NUMBER),
            Map.entry(Double.class, NUMBER),
            Map.entry(Number.class, NUMBER),
            Map.entry(Duration.class, SECONDS),
            Map.entry(Instant.class, TIME),
            Map.entry(List.class, LIST),
            Map.entry(Map.class, MAP),
            Map.entry(JsonNode.class, TREE));

    final String schemaType;
    final String expected;

    Shape(String schemaType, String expected) {
        this.schemaType = schemaType;
        this.expected = expected;
    }

    static Shape of(Type type) {
        var shape = Property.raw(type).isRecord() ? RECORD : OF_CLASS.get(Property.raw(type));
        if (shape == null) {
            throw new IllegalStateException("A record of the API cannot contain '%s'.".formatted(type));
        }
        return shape;
    }
}
