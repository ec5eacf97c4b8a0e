package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The part of one app or pod in an open deployment. */
public record AppDeployment(JsonNode json) {
    /** Returns the parts of an entry of {@code /v2/deployments}. */
    public static List<AppDeployment> parts(JsonNode deployment) {
        var progress = deployment.path("moorage.progress");
        return progress.path("apps")
                .valueStream()
                .map(app -> new AppDeployment(
                        Json.object().<ObjectNode>setAll((ObjectNode) progress).setAll((ObjectNode) app)))
                .toList();
    }

    public String id() {
        return json.path("id").asText();
    }

    public String state() {
        return json.path("state").asText();
    }

    public int step() {
        return json.path("step").asInt();
    }

    /** Returns how to continue, if the deployment is waiting for the user. */
    Optional<String> onHold(String workloadId) {
        return Optional.ofNullable(Map.of("paused", "resume", "awaiting-promotion", "promote")
                        .get(state()))
                .map(command -> "%1$s is %2$s. Continue with 'moor %3$s %1$s', or undo with 'moor rollback %1$s'."
                        .formatted(workloadId, summary(), command));
    }

    public String summary() {
        return state().replace('-', ' ') + ", " + progress();
    }

    public String progress() {
        return step() > json.path("currentStep").asInt()
                ? "waiting for earlier steps"
                : "%d of %d %s available"
                        .formatted(
                                json.path("available").asInt(),
                                json.path("goal").asInt(),
                                json.path("canary").asBoolean() ? "canaries" : "instances");
    }

    boolean reachedGoal() {
        return step() <= json.path("currentStep").asInt()
                && !json.path("canary").asBoolean()
                && json.path("available").asInt() >= json.path("goal").asInt();
    }
}
