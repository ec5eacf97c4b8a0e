package io.moorage.workload.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Experimental;

/** The result of parsing text as JSON. */
@Experimental
public sealed interface Parsed {
    /** A valid document: an object, an array or a single value. */
    record Document(JsonNode node) implements Parsed {}

    /**
     * A parse failure.
     *
     * @param sentence the error and its position
     */
    record Malformed(String sentence) implements Parsed {}
}
