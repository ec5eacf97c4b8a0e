package io.moorage.browser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import java.util.List;

/** Validates JSON against the schemas of an OpenAPI document, and also rejects fields that a schema does not list. */
final class StrictSchemas {
    private final SchemaRegistry registry = SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_2020_12,
            builder -> builder.schemaRegistryConfig(
                    SchemaRegistryConfig.builder().formatAssertionsEnabled(true).build()));
    private final JsonNode definitions;

    StrictSchemas(JsonNode document) {
        definitions = copy(document.at("/components/schemas"));
        definitions.forEach(StrictSchemas::closeNested);
    }

    List<String> violations(JsonNode schema, JsonNode value) {
        var root = copy(schema);
        close(root);
        root.set("$defs", definitions);
        return registry.getSchema(root).validate(value).stream()
                .map(Object::toString)
                .toList();
    }

    /** Points the copy's references to {@code $defs}, where JSON Schema keeps shared schemas. */
    private static ObjectNode copy(JsonNode schema) {
        ObjectNode copy = schema.deepCopy();
        for (var reference : copy.findParents("$ref")) {
            ((ObjectNode) reference).put("$ref", reference.get("$ref").asText().replace("components/schemas", "$defs"));
        }
        return copy;
    }

    private static void close(JsonNode schema) {
        if (schema instanceof ObjectNode object) {
            object.put("unevaluatedProperties", false);
            closeNested(object);
        }
    }

    /** The parts of a combination stay open, because each lists only some of the fields. */
    private static void closeNested(JsonNode schema) {
        schema.path("properties").forEach(StrictSchemas::close);
        close(schema.path("items"));
        close(schema.path("additionalProperties"));
        for (var combination : List.of("allOf", "anyOf", "oneOf")) {
            schema.path(combination).forEach(StrictSchemas::closeNested);
        }
    }
}
