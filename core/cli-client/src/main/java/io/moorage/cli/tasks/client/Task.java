package io.moorage.cli.tasks.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import java.util.Locale;

/** One task in a workload's report. */
public record Task(JsonNode json) {
    private static final int UUID_DIGITS_SHOWN = 8;
    private static final String INSTANCE = ".instance-";

    public String id() {
        return json.path("id").asText();
    }

    public String host() {
        return json.path("host").asText();
    }

    public String state() {
        String state = json.path("state").asText();
        return (state.startsWith("TASK_") ? state.substring("TASK_".length()) : state).toLowerCase(Locale.ROOT);
    }

    public boolean running() {
        return "running".equals(state());
    }

    public String health() {
        return json.path("health").asText();
    }

    public String ports() {
        return String.join(
                ",",
                Json.elements(json.path("ports")).stream().map(JsonNode::asText).toList());
    }

    public String name() {
        return name(id());
    }

    /** A task id is 60 signs long; this much of it tells it from its siblings, and every verb takes it for the whole. */
    public static String name(String taskId) {
        int at = taskId.indexOf(INSTANCE);
        if (at < 0) {
            return taskId;
        }
        int start = at + INSTANCE.length();
        var parts = taskId.substring(start).split("\\.", -1);
        var container = parts.length == 3 && !parts[1].equals("_app") ? "." + parts[1] : "";
        return taskId.substring(0, at)
                + "."
                + taskId.substring(start, Math.min(taskId.length(), start + UUID_DIGITS_SHOWN)) + container;
    }

    /** Whether a person who wrote this may have meant this task. */
    public boolean isMeantBy(String text) {
        return id().startsWith(text) || id().replace(INSTANCE, ".").startsWith(text);
    }
}
