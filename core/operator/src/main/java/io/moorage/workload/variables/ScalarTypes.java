package io.moorage.workload.variables;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.api.Experimental;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.JsonSchema;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.spec.TaskFields;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assigns types to the unquoted YAML values of a definition in the format {@code moorage: 1}. The kind's JSON Schema decides, so that
 * text such as 1.10, 010 or {@code no} stays as it was written.
 */
@Experimental
public final class ScalarTypes {
    private static final Pattern EXACT_NUMBER =
            Pattern.compile("0|-?[1-9]\\d{0,8}|(0|-?[1-9]\\d{0,5})\\.\\d{0,2}[1-9]");

    /** By bundled kind. Two threads may compute the same entry. */
    private static volatile Map<String, JsonNode> cache = Map.of();

    private ScalarTypes() {}

    /** Changes the definition in place. Of a plugin's kind, only the task fields are known here. */
    public static void apply(ObjectNode definition) {
        convert(definition, List.of(schema(definition.path("kind").asText())));
    }

    private static JsonNode schema(String kind) {
        var bundled = BundledFields.find(kind);
        var key = bundled.isPresent() ? kind : "other";
        var known = new HashMap<>(cache);
        var schema = known.computeIfAbsent(
                key,
                any -> JsonSchema.of(List.of(bundled.orElseGet(() -> new FieldTable(key, TaskFields.ALL))))
                        .at("/allOf/0/then"));
        cache = known;
        return schema;
    }

    private static JsonNode convert(JsonNode value, List<JsonNode> schemas) {
        var choices = schemas.stream().flatMap(ScalarTypes::choices).toList();
        if (value instanceof ArrayNode array) {
            var items = below(choices, choice -> choice.path("items"));
            for (int i = 0; i < array.size(); i++) {
                array.set(i, convert(array.get(i), items));
            }
        } else if (value.isObject()) {
            for (var field : value.properties()) {
                field.setValue(convert(
                        field.getValue(),
                        below(
                                choices,
                                choice -> choice.path("properties")
                                        .optional(field.getKey())
                                        .orElse(choice.path("additionalProperties")))));
            }
        } else if (value instanceof PlainScalar plain) {
            return scalar(plain, choices);
        }
        return value;
    }

    private static JsonNode scalar(PlainScalar plain, List<JsonNode> choices) {
        var types = choices.stream()
                .map(choice -> choice.path("type").isArray()
                        ? "text"
                        : choice.path("type").asText())
                .collect(Collectors.toSet());
        boolean text = types.contains("text");
        boolean numeric = types.contains("number") || types.contains("integer");
        if (text && !numeric && !types.contains("boolean")) {
            return TextNode.valueOf(plain.asText());
        }
        if (plain.asText().matches("true|false")
                || (types.contains("boolean") && !text && plain.toBoolean().isBoolean())) {
            return plain.toBoolean();
        }
        // An unknown field may be a plugin's. If that takes text, the master rejects a decimal number and asks for
        // quotes.
        boolean number = EXACT_NUMBER.matcher(plain.asText()).matches() || (!text && (numeric || choices.isEmpty()));
        return number && plain.toNumber().isNumber()
                ? asParsed(plain.toNumber().decimalValue())
                : TextNode.valueOf(plain.asText());
    }

    /** Returns the node that a JSON parser gives for the number, so that it equals a stored one. */
    private static JsonNode asParsed(BigDecimal number) {
        var nodes = JsonNodeFactory.instance;
        if (number.scale() != 0) {
            return nodes.numberNode(number.doubleValue());
        }
        var whole = number.toBigInteger();
        if (whole.bitLength() < Integer.SIZE) {
            return nodes.numberNode(whole.intValue());
        }
        return whole.bitLength() < Long.SIZE ? nodes.numberNode(whole.longValue()) : nodes.numberNode(whole);
    }

    private static Stream<JsonNode> choices(JsonNode schema) {
        return schema.has("anyOf")
                ? schema.get("anyOf").valueStream().flatMap(ScalarTypes::choices)
                : Stream.of(schema);
    }

    /** A schema without a type or a list of words allows anything, also in its members. */
    private static List<JsonNode> below(List<JsonNode> choices, UnaryOperator<JsonNode> member) {
        return choices.stream()
                .map(choice -> Stream.of("type", "enum", "const").anyMatch(choice::has) ? member.apply(choice) : choice)
                .filter(JsonNode::isObject)
                .toList();
    }
}
