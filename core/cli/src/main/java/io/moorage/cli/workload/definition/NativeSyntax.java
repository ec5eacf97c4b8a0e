package io.moorage.cli.workload.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.definition.Definition.Trait;
import io.moorage.codec.text.InvalidTextException;
import io.moorage.codec.text.SourceMap;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.spec.ModelSpec;
import io.moorage.workload.spec.PythonSpec;
import io.moorage.workload.spec.TaskFields;
import io.moorage.workload.variables.ScalarTypes;
import io.moorage.workload.variables.Variables;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The reader of definitions in the format {@code moorage: 1}. Validation is left to the master. */
public final class NativeSyntax implements Notation {
    /** A lock or a pin is valid only for the values beside it, so these keep no variables once they have one. */
    private static final Set<String> PINNED_KEYS = Set.of(PythonSpec.NAME, ModelSpec.NAME);

    private final JsonNode written;
    private final JsonNode filled;

    private NativeSyntax(JsonNode written, JsonNode filled) {
        this.written = written;
        this.filled = filled;
    }

    /**
     * Removes the keys for anchors and editors, assigns types to unquoted values, and returns the definition.
     *
     * @param written the same before its variables were filled in, or a missing node if it has none
     */
    public static Definition read(ObjectNode json, JsonNode written, String file, SourceMap source) {
        json.properties().removeIf(field -> isExtension(field.getKey()));
        var kind = json.path("kind").asText("").toLowerCase(Locale.ROOT);
        if (kind.isBlank()) {
            throw new InvalidTextException(
                    source.line(json, "kind"),
                    "the definition needs a 'kind', such as service, job, workflow, engine or pool");
        }
        ScalarTypes.apply(json.put("kind", kind));
        if (json.path("id").asText("").isBlank()) {
            throw new InvalidTextException(source.line(json, "id"), "the definition needs an 'id'");
        }
        if (json.path("passEnv").isTextual()) {
            json.set("passEnv", json.arrayNode().add(json.get("passEnv")));
        }
        return typed(json, file, source, new NativeSyntax(written, written.isObject() ? json.deepCopy() : written));
    }

    /** Returns the definition for fields that have their types. */
    public static Definition typed(ObjectNode json, String file, SourceMap source) {
        return typed(json, file, source, new NativeSyntax(MissingNode.getInstance(), MissingNode.getInstance()));
    }

    private static Definition typed(ObjectNode json, String file, SourceMap source, NativeSyntax notation) {
        var traits = EnumSet.of(
                Trait.PASSES_VARIABLES,
                Trait.UPLOADS_FILES,
                Trait.LOCKS_PYTHON,
                Trait.PINS_MODELS,
                Trait.JOINS_APPLICATIONS);
        var kind = json.path("kind").asText();
        if (BundledFields.hasPathId(kind)) {
            traits.add(Trait.PATH_ID);
        }
        // A job without a schedule replaces the scheduled one with its ID.
        var route = BundledFields.route(json);
        var scheduled = BundledFields.route(Json.object().put("kind", kind).put("schedule", true));
        var links = new Definition.Links(
                references(json.path("after")),
                references(json.at("/schedule/after")),
                route.equals(scheduled) ? List.of() : List.of(scheduled),
                TaskFields.volumeNames(json).toList(),
                List.of());
        return new Definition(route, scheduled, "id", json, file, source, links, traits, notation);
    }

    @Override
    public ObjectNode withVariables(Definition definition) {
        return (ObjectNode) restore(definition.json(), filled, written);
    }

    private static JsonNode restore(JsonNode now, JsonNode filled, JsonNode written) {
        if (now instanceof ObjectNode object && written.isObject()) {
            var copy = object.objectNode();
            object.forEachEntry((key, value) -> copy.set(
                    key,
                    PINNED_KEYS.contains(key) && !value.equals(filled.path(key))
                            ? Variables.escape(value)
                            : restore(value, filled.path(key), written.path(key))));
            return copy;
        }
        if (now instanceof ArrayNode array && written.isArray()) {
            var copy = array.arrayNode();
            for (int i = 0; i < array.size(); i++) {
                copy.add(restore(array.get(i), filled.path(i), written.path(i)));
            }
            return copy;
        }
        return written.asText().contains("${var.") && now.equals(filled) ? written : Variables.escape(now);
    }

    /** Returns whether the key is reserved for YAML anchors and editor settings. */
    public static boolean isExtension(String key) {
        return key.startsWith("x-") || key.equals("$schema");
    }

    private static List<String> references(JsonNode after) {
        return after.isTextual() ? List.of(after.asText()) : Json.texts(after);
    }
}
