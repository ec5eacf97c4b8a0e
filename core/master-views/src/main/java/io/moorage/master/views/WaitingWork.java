package io.moorage.master.views;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.text.TaskResources;
import io.moorage.cli.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What waits under one id in one plugin, and which of its deciders said no. */
record WaitingWork(String plugin, JsonNode json) {
    /** The start of the line about the agent that came closest to matching. */
    static final String CLOSEST = "closest match: ";

    int waiting() {
        return json.path("waiting").asInt();
    }

    boolean revocable() {
        return json.path("revocable").asBoolean();
    }

    JsonNode wants() {
        return json.path("wants");
    }

    /** In which it waits for offers. */
    String role() {
        return json.path("role").asText("*");
    }

    /** Why the master cannot say what of its offers would do; empty if it can. */
    String restriction() {
        return switch (json.path("takes").asText()) {
            case "reserved" ->
                "accepts only ports and resources reserved for role '%s' (acceptedResourceRoles); reserve more with 'moor reserve'"
                        .formatted(role());
            case "unreserved" -> "accepts only unreserved resources (acceptedResourceRoles)";
            default -> "";
        };
    }

    Optional<String> frameworkId() {
        return Optional.of(json.path("frameworkId").asText("")).filter(id -> !id.isEmpty());
    }

    List<String> sentences() {
        return Json.elements(json.path("sentences")).stream()
                .map(JsonNode::asText)
                .toList();
    }

    /** What came of the offers that it was held against. */
    List<String> deciders() {
        var lines = new ArrayList<String>();
        if (waiting() == 0) {
            return lines;
        }
        lines.add(wantsText()
                + (revocable() ? " requested as revocable" : " requested")
                + (json.has("offersConsidered")
                        ? ", %s considered"
                                .formatted(Words.count(
                                        json.path("offersConsidered").asInt(), "offer"))
                        : ""));
        Json.elements(json.path("deciders"))
                .forEach(decider -> lines.add("%s rejected %s: %s"
                        .formatted(
                                decider.path("decider").asText(),
                                Words.count(decider.path("offers").asInt(), "offer"),
                                decider.path("reason").asText().toLowerCase(Locale.ROOT))));
        if (json.has("nearestMiss")) {
            lines.add(CLOSEST + json.path("nearestMiss").path("sentence").asText());
        }
        return lines;
    }

    private String wantsText() {
        return "%s cpus, %s, %s of disk%s"
                .formatted(
                        Words.number(wants().path("cpus").asDouble()),
                        Words.mebibytes(wants().path("mem").asDouble()),
                        Words.mebibytes(wants().path("disk").asDouble()),
                        TaskResources.ofAmounts(wants()).others());
    }
}
