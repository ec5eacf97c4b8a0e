package io.moorage.workload.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Internal;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Accessors for the fields of stored records. A missing required field causes an {@link IllegalArgumentException}.
 * Times are stored as epoch milliseconds.
 */
@Internal
public final class StoredJson {
    private StoredJson() {}

    /** Returns a new record that contains only its version. */
    public static ObjectNode begin(int version) {
        return JsonText.object().put(StateReader.VERSION, version);
    }

    public static String text(JsonNode json, String name) {
        return Optional.ofNullable(json.get(name)).map(JsonNode::textValue).orElseThrow(() -> absent(name));
    }

    public static int number(JsonNode json, String name) {
        return Optional.ofNullable(json.get(name))
                .filter(JsonNode::isNumber)
                .map(JsonNode::intValue)
                .orElseThrow(() -> absent(name));
    }

    public static void time(ObjectNode json, String name, Instant at) {
        json.put(name, at.toEpochMilli());
    }

    public static Instant time(JsonNode json, String name) {
        return optionalTime(json, name).orElseThrow(() -> absent(name));
    }

    public static Optional<Instant> optionalTime(JsonNode json, String name) {
        return Optional.ofNullable(json.get(name))
                .filter(JsonNode::isNumber)
                .map(at -> Instant.ofEpochMilli(at.longValue()));
    }

    /** Stores a map of strings, unless it is empty. */
    public static void texts(ObjectNode json, String name, Map<String, String> texts) {
        if (!texts.isEmpty()) {
            new TreeMap<>(texts).forEach(json.putObject(name)::put);
        }
    }

    public static Map<String, String> texts(JsonNode json, String name) {
        return json.path(name)
                .propertyStream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, entry -> entry.getValue().asText()));
    }

    private static IllegalArgumentException absent(String name) {
        return new IllegalArgumentException("'%s' is missing".formatted(name));
    }
}
