package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.NativeSyntax;
import io.moorage.codec.text.SourceMap;
import io.moorage.codec.text.UserText;
import io.moorage.workload.format.Spelling;
import io.moorage.workload.variables.PlainScalar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds unknown keys and assigns types to unquoted YAML values. Validation is left to the master.
 *
 * <p>{@code fields.json} maps each key to its nested keys or to a type, which applies to every value below the key:
 * {@code text}, {@code number}, {@code boolean}, {@code any}, or {@code output} for fields that only the API writes.
 */
record FieldCatalog(SourceMap source, BiConsumer<Integer, String> warnings) {
    private static final JsonNode FIELDS = load();
    private static final KeyCase KEY_CASE = new KeyCase(FIELDS);

    /** The paths of the booleans that {@code fields.json} does not type, such as those of pools and engines. */
    private static final Pattern UNTYPED_BOOLEAN = Pattern.compile(
            "(?!(.*\\.)?(env|labels|attributes|settings|secrets|hints|config)\\.)(.*\\.)?(files\\..+\\.template"
                    + "|interruptible|revocable|remoteRegions|spanRegions|protected|scalable|handOver|workerSizes|separateDemands"
                    + "|forcePullImage|privileged|executable|extract)\\.");

    /** Converts the definition's values in place and reports its unknown keys. */
    void apply(OlderKind kind, ObjectNode definition) {
        var fields = FIELDS.path(kind.name().toLowerCase(Locale.ROOT));
        definition
                .properties()
                .removeIf(field -> NativeSyntax.isExtension(field.getKey())
                        || fields.path(field.getKey()).asText().equals("output"));
        for (var key : List.of("kind", "id", "role")) {
            if (definition.get(key) instanceof PlainScalar plain) {
                definition.put(key, plain.asText());
            }
        }
        convert(kind, definition, fields, "");
    }

    /** Warns about each key of the object that is not among the known ones. */
    void checkKeys(JsonNode object, List<String> known, String prefix) {
        object.fieldNames().forEachRemaining(key -> {
            if (!known.contains(key) && !NativeSyntax.isExtension(key)) {
                // A group whose member list is misspelled is read as a service.
                var advice = Stream.concat(
                                known.stream(),
                                prefix.isEmpty() ? DefinitionFile.GROUP_MEMBERS.stream() : Stream.empty())
                        .filter(name -> !name.equals(key) && name.equalsIgnoreCase(key))
                        .findFirst()
                        .or(() -> Spelling.nearest(key, known))
                        .map(" Did you mean '%s'?"::formatted)
                        .orElse("");
                warnings.accept(source.line(object, key), "Unknown key '%s%s'.%s".formatted(prefix, key, advice));
            }
        });
    }

    private void checkCase(JsonNode object, String type, String prefix) {
        object.fieldNames()
                .forEachRemaining(key -> KEY_CASE.correct(key, prefix, type)
                        .ifPresent(right -> warnings.accept(
                                source.line(object, key),
                                "Key '%s%s' is case-sensitive. Did you mean '%s'?".formatted(prefix, key, right))));
    }

    private JsonNode convert(OlderKind kind, JsonNode value, JsonNode type, String prefix) {
        if (value instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, convert(kind, array.get(i), type, prefix));
            }
        } else if (value.isObject()) {
            if (type.isObject()) {
                checkKeys(value, type.propertyStream().map(Map.Entry::getKey).toList(), prefix);
            } else {
                checkCase(value, type.asText(), prefix);
            }
            for (var field : value.properties()) {
                var fieldType = type.isObject() ? type.path(field.getKey()) : type;
                field.setValue(convert(kind, field.getValue(), fieldType, prefix + field.getKey() + "."));
            }
        } else if (value instanceof PlainScalar plain) {
            return switch (type.asText()) {
                case "text" -> plain;
                case "number" -> plain.toNumber();
                case "boolean" -> plain.toBoolean();
                default ->
                    plain.asText().matches("true|false")
                                    || (plain.toBoolean().isBoolean()
                                            && UNTYPED_BOOLEAN.matcher(prefix).matches())
                            ? plain.toBoolean()
                            : plain.toNumber();
            };
        } else if ((kind == OlderKind.CRON || prefix.contains("matrix."))
                && value.isNumber()
                && type.asText().equals("text")) {
            // The API accepts a number here, but would shorten 1.10 to 1.1.
            return TextNode.valueOf(value.asText());
        }
        return value;
    }

    private static JsonNode load() {
        try (var in = Objects.requireNonNull(Definition.class.getResourceAsStream("fields.json"))) {
            var fields = Json.read(UserText.read(in));
            // A workflow's step also has the fields of a job.
            fields.withObject("/batch/steps")
                    .setAll(fields.withObject("/batch").deepCopy().remove(List.of("kind", "steps", "parameters")));
            return fields;
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
