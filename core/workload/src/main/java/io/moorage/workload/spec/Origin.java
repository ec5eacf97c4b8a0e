package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Experimental;
import java.util.Optional;

/**
 * The mark of a specification that was defined in the format {@code moorage: 1}.
 *
 * @param source the folder that owns the workload
 */
@Experimental
public record Origin(Optional<String> source) {
    /** Reads the origin of a definition in that format. */
    public static Origin of(JsonNode definition) {
        return new Origin(definition.optional("source").map(JsonNode::asText));
    }

    /** Returns the message that rejects a change in the older syntax to a workload that has an origin. */
    public static String olderSyntaxError(String id) {
        return ("Cannot change '%1$s' in the older syntax: it is defined in the format 'moorage: 1', whose settings would be lost."
                        + " Print its definition with 'moor convert %1$s', edit that and run it.")
                .formatted(id);
    }
}
