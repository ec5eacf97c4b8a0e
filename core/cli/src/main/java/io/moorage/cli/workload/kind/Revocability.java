package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.text.Words;
import java.util.Optional;

/** The text for the fields {@code revocable} and {@code evictions} of a workload or task. */
public final class Revocability {
    private Revocability() {}

    /** Returns a text such as {@code revocable, 2 evictions}, or empty if the workload has not opted in. */
    public static Optional<String> of(JsonNode json) {
        int evictions = json.path("evictions").asInt();
        return json.optional("revocable")
                .map(revocable -> (revocable.asBoolean() ? "revocable" : "regular")
                        + (evictions == 0 ? "" : ", " + Words.count(evictions, "eviction")));
    }
}
