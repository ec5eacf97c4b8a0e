package io.moorage.protocol.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts a record to JSON. An empty {@code Optional} is left out, unless its field is nullable. */
public final class RecordWriter {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private RecordWriter() {}

    public static ObjectNode write(Record value) {
        var json = NODES.objectNode();
        for (var property : Property.of(value.getClass())) {
            var field = get(value, property);
            if (property.nullable()) {
                json.putNull(property.name());
            }
            (field instanceof Optional<?> optional ? optional : Optional.of(field)).ifPresent(present -> {
                if (property.inline()) {
                    json.setAll(write((Record) present));
                } else {
                    json.set(property.name(), node(present));
                }
            });
        }
        return json;
    }

    private static Object get(Record value, Property property) {
        try {
            return property.component().getAccessor().invoke(value);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot read '%s'.".formatted(property.component()), e);
        }
    }

    private static JsonNode node(Object value) {
        return switch (value) {
            case JsonNode tree -> tree;
            case Record nested -> write(nested);
            case Boolean flag -> NODES.booleanNode(flag);
            case Double number -> NODES.numberNode(number);
            case Number integer -> NODES.numberNode(integer.longValue());
            case Duration duration -> NODES.numberNode(duration.toMillis() / 1000.0);
            case List<?> list ->
                NODES.arrayNode().addAll(list.stream().map(RecordWriter::node).toList());
            case Map<?, ?> map -> {
                var json = NODES.objectNode();
                map.forEach((key, entry) -> json.set(key.toString(), node(entry)));
                yield json;
            }
            default -> NODES.textNode(value.toString());
        };
    }
}
