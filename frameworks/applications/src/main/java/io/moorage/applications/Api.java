package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.operator.Outcome;

/** Reads the responses of the native API. */
final class Api {
    private Api() {}

    static JsonNode json(Outcome outcome) {
        return JsonText.parse(outcome.output()) instanceof Parsed.Document(var json) ? json : JsonText.object();
    }
}
