package io.moorage.protocol.json;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Derives JSON Schemas from records, and adds each to a document's schemas under the record's simple name. */
public final class RecordSchemas {
    private final ObjectNode schemas;
    private final Map<String, Class<?>> added = new HashMap<>();

    public RecordSchemas(ObjectNode schemas) {
        this.schemas = schemas;
    }

    public static ObjectNode reference(String name) {
        return JsonNodeFactory.instance.objectNode().put("$ref", "#/components/schemas/" + name);
    }

    /** Adds the schemas of this record and of those that it contains, and returns a reference to it. */
    public ObjectNode add(Class<?> type) {
        var name = type.getSimpleName();
        if (added.get(name) != type) {
            if (schemas.has(name)) {
                throw new IllegalStateException("Two schemas are named '%s'.".formatted(name));
            }
            added.put(name, type);
            define(type, schemas.putObject(name));
        }
        return reference(name);
    }

    private void define(Class<?> type, ObjectNode schema) {
        var own = JsonNodeFactory.instance.objectNode().put("type", "object");
        var properties = own.putObject("properties");
        for (var property : Property.of(type)) {
            if (property.inline()) {
                var nested = Property.raw(property.type());
                schema.withArray("/allOf").add(property.optional() ? allOptional(nested) : add(nested));
                continue;
            }
            var value = schema(property.type(), property.details());
            var field = property.nullable() ? orNull(value) : value;
            property.details()
                    .map(Field::value)
                    .filter(description -> !description.isEmpty())
                    .ifPresent(description -> field.put("description", description));
            properties.set(property.name(), field);
            if (!property.optional() || property.nullable()) {
                own.withArray("/required").add(property.name());
            }
        }
        if (schema.has("allOf")) {
            schema.withArray("/allOf").add(own);
        } else {
            schema.setAll(own);
        }
    }

    private ObjectNode allOptional(Class<?> type) {
        var schema = JsonNodeFactory.instance.objectNode();
        define(type, schema);
        return schema.without("required");
    }

    private static ObjectNode orNull(ObjectNode schema) {
        var union = schema.objectNode();
        union.putArray("oneOf").add(schema).addObject().put("type", "null");
        return union;
    }

    private ObjectNode schema(Type type, Optional<Field> details) {
        var shape = Shape.of(type);
        var schema = JsonNodeFactory.instance.objectNode().put("type", shape.schemaType);
        switch (shape) {
            case RECORD -> schema = add(Property.raw(type));
            case TREE -> {
                var name = details.map(Field::schema).orElse("");
                schema = name.isEmpty() ? schema.put("additionalProperties", true) : reference(name);
            }
            case LIST -> schema.set("items", schema(Property.element(type), details));
            case MAP -> schema.set("additionalProperties", schema(Property.element(type), details));
            case TIME -> schema.put("format", "date-time");
            case TEXT -> {
                for (var value : details.map(field -> List.of(field.oneOf())).orElse(List.of())) {
                    schema.withArray("/enum").add(value);
                }
            }
            default -> {}
        }
        return schema;
    }
}
