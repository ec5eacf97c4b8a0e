package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** An app's part of its open deployment, as its explanation shows it. */
public record AppDeployment(JsonNode json) {
    public String id() {
        return json.path("id").asText();
    }

    public String state() {
        return json.path("state").asText();
    }

    public int step() {
        return json.path("step").asInt();
    }

    /** Returns the command that lets the deployment continue, if it is waiting for the user. */
    public Optional<String> awaitedCommand() {
        return switch (state()) {
            case "paused" -> Optional.of("resume");
            case "awaiting-promotion" -> Optional.of("promote");
            default -> Optional.empty();
        };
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
