package io.moorage.cli.explain.causes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The master's explanation of a workload, with the most important cause first. */
public record Causes(List<JsonNode> all) {
    public static final Causes NONE = new Causes(List.of());

    /** Returns no causes if the master cannot explain the workload, as an older one cannot. */
    public static Causes of(MasterClient master, String kind, String id) {
        return new Causes(read(master, "/moorage/v1/explain/workloads" + MasterClient.path(kind, id))
                .path("causes")
                .valueStream()
                .toList());
    }

    /** Returns an empty object if the request fails. */
    public static JsonNode read(MasterClient master, String path) {
        try {
            var response = master.get(path);
            return response.ok() ? response.json() : Json.object();
        } catch (FailedException unavailable) {
            return Json.object();
        }
    }

    /** Returns whether tasks cannot be placed or reached. The causes then replace the scheduler's own sentences. */
    public boolean blocked() {
        return has(Set.of("quota", "agent", "sharing", "offers"));
    }

    /** Returns whether a quota or an agent is the cause, so that the offers would only mislead. */
    public boolean external() {
        return has(Set.of("quota", "agent"));
    }

    /** Returns whether one cause is the scheduler's own message. */
    public boolean hasStatus() {
        return has(Set.of("status"));
    }

    /** Returns the message and the fix of each cause. */
    public List<String> lines() {
        return all.stream()
                .flatMap(cause -> Stream.of(cause.path("message"), cause.path("fix")))
                .map(JsonNode::asText)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Returns the causes, followed by those of the scheduler's sentences that add to them. */
    public List<String> before(List<String> sentences) {
        var lines = new ArrayList<>(lines());
        sentences.stream().filter(sentence -> !blocked() && !covers(sentence)).forEach(lines::add);
        return lines;
    }

    /** Returns the scheduler's sentences, followed by only the cause of a failed notification. */
    public List<String> notificationAfter(List<String> sentences) {
        var undelivered =
                all.stream().filter(cause -> cause.path("type").asText().equals("notification"));
        return Stream.concat(
                        sentences.stream(),
                        undelivered.map(cause -> cause.path("message").asText()))
                .toList();
    }

    /** Returns whether a cause contains the sentence, apart from the end of an agent's ID. */
    public boolean covers(String sentence) {
        return lines().stream().anyMatch(line -> normalized(line).contains(normalized(sentence)));
    }

    /** Adds the field {@code causes}, unless there are none. */
    public JsonNode addTo(JsonNode json) {
        if (!all.isEmpty() && json instanceof ObjectNode object) {
            object.putArray("causes").addAll(all);
        }
        return json;
    }

    private boolean has(Set<String> types) {
        return all.stream().anyMatch(cause -> types.contains(cause.path("type").asText()));
    }

    private static String normalized(String text) {
        return text.replaceAll("' \\(\\w+\\)", "'").toLowerCase(Locale.ROOT);
    }
}
