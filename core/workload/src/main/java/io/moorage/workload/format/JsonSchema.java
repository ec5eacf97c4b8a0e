package io.moorage.workload.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Internal;
import io.moorage.workload.json.JsonText;
import java.util.LinkedHashSet;
import java.util.List;

/** Writes field tables as a JSON Schema of draft 7, with which editors complete and check definitions. */
@Internal
public final class JsonSchema {
    private JsonSchema() {}

    /** Returns a schema for the definitions of all these kinds. It cannot check rules that span several fields. */
    public static ObjectNode of(List<FieldTable> tables) {
        var schema = JsonText.object()
                .put("$schema", "http://json-schema.org/draft-07/schema#")
                .put("title", "Moorage definition")
                .put("type", "object");
        schema.putArray("required").add(FieldTable.MARKER).add("kind");
        var properties = schema.putObject("properties");
        properties.putObject(FieldTable.MARKER).put("const", FieldTable.VERSION);
        var kinds = properties.putObject("kind").putArray("enum");
        for (var table : tables) {
            kinds.add(table.kind());
            var rule = schema.withArrayProperty("allOf").addObject();
            rule.withObject("/if/properties/kind").put("const", table.kind());
            // The CLI drops these keys, which hold YAML anchors and settings of editors.
            rule.<ObjectNode>set("then", object(table.fields()))
                    .withObject("/then/patternProperties")
                    .putObject("^(x-|\\$schema$)");
        }
        return schema;
    }

    /** Joins schemas that {@link #of} has made, such as those of the installed kinds. The first one with a kind defines it. */
    public static ObjectNode join(List<JsonNode> schemas) {
        var joined = of(List.of());
        var kinds = new LinkedHashSet<String>();
        schemas.stream()
                .flatMap(schema -> schema.path("allOf").valueStream())
                .filter(rule -> kinds.add(rule.at("/if/properties/kind/const").asText()))
                .forEachOrdered(rule -> joined.withArrayProperty("allOf").add(rule));
        kinds.forEach(joined.withArray("/properties/kind/enum")::add);
        return joined;
    }

    /** Returns the schema of an object with these fields. */
    public static ObjectNode object(List<Field> fields) {
        var schema = JsonText.object().put("type", "object").put("additionalProperties", false);
        var properties = schema.putObject("properties");
        for (var field : fields.stream().filter(Field::listed).toList()) {
            var property = type(field.type()).put("description", field.description());
            properties.set(field.name(), property);
            if (field.presence() instanceof Field.Presence.Constant(var value)) {
                property.set("default", value);
            } else if (field.presence() instanceof Field.Presence.Required) {
                schema.withArrayProperty("required").add(field.name());
            }
        }
        return schema;
    }

    private static ObjectNode type(FieldType type) {
        var schema = JsonText.object();
        return switch (type) {
            case FieldType.Any any -> schema;
            case FieldType.Text text ->
                schema.put("maxLength", text.lengthMax())
                        .set(
                                "type",
                                JsonText.array().add("string").add("integer").add("boolean"));
            case FieldType.Flag flag -> schema.put("type", "boolean");
            case FieldType.Numeric number ->
                schema.put("type", number.whole() ? "integer" : "number")
                        .put("minimum", number.min())
                        .put("maximum", number.max());
            case FieldType.Size size -> anyOf(matching(Units.SIZE), schema.put("const", 0));
            case FieldType.Time time -> anyOf(matching(Units.DURATION), schema.put("const", 0));
            case FieldType.Percent percent -> matching(Units.PERCENT);
            case FieldType.Choice choice -> {
                choice.words().forEach(schema.putArray("enum")::add);
                yield schema;
            }
            case FieldType.Either either -> anyOf(type(either.first()), type(either.second()));
            case FieldType.ListOf list ->
                anyOf(
                        schema.put("type", "array").put("maxItems", list.max()).set("items", type(list.element())),
                        type(list.element()));
            case FieldType.MapOf map ->
                schema.put("type", "object")
                        .put("maxProperties", map.max())
                        .set("additionalProperties", type(map.element()));
            case FieldType.Group group ->
                group.shorthand()
                        .map(field -> anyOf(type(field.type()), object(group.fields())))
                        .orElseGet(() -> object(group.fields()));
        };
    }

    private static ObjectNode matching(String pattern) {
        return JsonText.object().put("type", "string").put("pattern", "^" + pattern + "$");
    }

    private static ObjectNode anyOf(JsonNode first, JsonNode second) {
        return JsonText.object().set("anyOf", JsonText.array().add(first).add(second));
    }
}
