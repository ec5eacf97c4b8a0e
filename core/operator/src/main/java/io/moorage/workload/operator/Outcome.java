package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Stable;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.time.Instant;

/**
 * The result of a command in a child's task, or of an action on a child.
 *
 * @param exitCode 0 for success; -1 if it did not start, timed out or has an unknown result
 * @param output a command's standard output, of which the first 512 KiB are kept, or an action's message
 * @param error a command's standard error, or the cause of another failure
 */
@Stable(since = "0.6")
public record Outcome(int exitCode, String output, String error, Instant at) {
    public boolean succeeded() {
        return exitCode == 0;
    }

    /** Returns the output as JSON, or an empty object if it is none. */
    public JsonNode json() {
        return JsonText.parse(output) instanceof Parsed.Document(var json) ? json : JsonText.object();
    }
}
