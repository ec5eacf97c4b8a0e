package io.moorage.cli.migration.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.moorage.cli.migration.source.SavedResponses;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The record of an import in a definition: in the labels of an app or pod, and in the variables of a job.
 *
 * @param digest identifies the old cluster's definition at that time
 */
public record Origin(String source, String digest) {
    static final String PREFIX = "MOORAGE_IMPORT_";
    static final String SOURCE = PREFIX + "SOURCE";
    static final String DIGEST = PREFIX + "DIGEST";

    private static final int DIGEST_BYTES = 8;

    /** Returns the origin of an app, pod or job, if it was imported. */
    public static Optional<Origin> of(JsonNode definition) {
        return value(definition, SOURCE)
                .map(source -> new Origin(source, value(definition, DIGEST).orElse("")));
    }

    static Optional<String> value(JsonNode definition, String key) {
        return Optional.ofNullable(definition.path("labels").path(key).textValue())
                .or(() -> definition
                        .path("environmentVariables")
                        .valueStream()
                        .filter(variable -> variable.path("name").asText().equals(key))
                        .map(variable -> variable.path("value").asText())
                        .findFirst());
    }

    /** Returns whether both may name the same server. Saved responses can be from any. */
    boolean isFrom(String address) {
        return source.equals(address) || List.of(source, address).contains(SavedResponses.ADDRESS);
    }

    /** Returns a digest that does not depend on the order of fields or the notation of numbers. */
    static String digest(JsonNode definition) {
        try {
            var bytes = canonical(definition).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes), 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static String canonical(JsonNode node) {
        if (node.isObject()) {
            return node.propertyStream()
                    .map(field -> TextNode.valueOf(field.getKey()) + ":" + canonical(field.getValue()))
                    .sorted()
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (node.isArray()) {
            return node.valueStream().map(Origin::canonical).collect(Collectors.joining(",", "[", "]"));
        }
        return node.isNumber() ? Double.toString(node.asDouble()) : node.toString();
    }
}
