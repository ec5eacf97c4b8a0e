package io.moorage.cli.events;

import com.fasterxml.jackson.databind.JsonNode;

/** The master's sentence about a change, and the type and ID of its subject. */
public record Notice(String type, String id, boolean warning, String message) {
    static Notice of(JsonNode json) {
        return new Notice(
                json.at("/subject/type").asText(),
                json.at("/subject/id").asText(),
                json.path("status").asText().equals("warning"),
                json.path("message").asText());
    }

    static Notice ofCluster(boolean warning, String message) {
        return new Notice("cluster", "", warning, message);
    }

    boolean isAboutTask() {
        return type.equals("task");
    }
}
