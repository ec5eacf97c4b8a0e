package io.moorage.cli.workload.convert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import java.util.List;

/**
 * One definition in the format {@code moorage: 1}.
 *
 * @param complete the same with all defaults
 * @param lost a message for each setting that the format cannot express
 */
record Converted(ObjectNode definition, JsonNode complete, List<String> lost) {
    /** Reads a master's response. The owner is not part of a file. */
    static Converted of(JsonNode response, String label) {
        return new Converted(
                response.withObjectProperty("definition").without("source"),
                response.path("complete"),
                Json.texts(response.path("lost")).stream()
                        .map(message -> label + ": " + message)
                        .toList());
    }
}
