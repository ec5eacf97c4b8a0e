package io.moorage.service.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.HealthResult;
import io.moorage.framework.model.Timestamps;
import java.time.Instant;
import java.util.Optional;

/**
 * An entry of Marathon's {@code healthCheckResults}, which is also the stored form.
 *
 * <p>The history of results restarts with the agent. Custom executors report one {@code alive} for all checks.
 */
public final class HealthResultJson {
    private HealthResultJson() {}

    public static void write(ObjectNode json, HealthResult result) {
        json.put("alive", result.alive()).put("consecutiveFailures", result.consecutiveFailures());
        result.firstSuccess().ifPresent(at -> json.put("firstSuccess", Timestamps.print(at)));
        result.lastSuccess().ifPresent(at -> json.put("lastSuccess", Timestamps.print(at)));
        result.lastFailure()
                .ifPresent(at -> json.put("lastFailure", Timestamps.print(at))
                        .put("lastFailureCause", result.lastFailureCause()));
    }

    public static HealthResult read(JsonNode json) {
        return new HealthResult(
                json.path("alive").asBoolean(),
                json.path("consecutiveFailures").asInt(),
                time(json, "firstSuccess"),
                time(json, "lastSuccess"),
                time(json, "lastFailure"),
                json.path("lastFailureCause").asText());
    }

    private static Optional<Instant> time(JsonNode json, String field) {
        return json.optional(field).map(JsonNode::asText).flatMap(Timestamps::parse);
    }
}
