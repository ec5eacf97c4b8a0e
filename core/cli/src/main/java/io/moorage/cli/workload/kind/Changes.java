package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.protocol.api.WorkloadApi;
import io.moorage.protocol.api.WorkloadApi.Comparison;
import java.util.List;
import java.util.Optional;

/** The differences between two definitions, as the master describes them. */
public record Changes(JsonNode json) {
    static final Changes NONE = new Changes(Json.object());

    /** Compares two complete definitions. {@code changed} is the master's list of the fields that differ, or a missing node. */
    public static Changes between(MasterClient master, JsonNode before, JsonNode after, JsonNode changed) {
        var fields = Optional.of(changed).filter(JsonNode::isArray).map(Json::texts);
        return request(master, before, after, false, fields);
    }

    /** Compares the fields that an update names. */
    public static Changes ofUpdate(MasterClient master, JsonNode current, JsonNode update) {
        return request(master, current, update, true, Optional.empty());
    }

    /** Compares the definitions in a dry-run response. For a new definition, lists only the fields given. */
    public static Changes ofDryRun(MasterClient master, JsonNode response, JsonNode given) {
        if (response.has("before")) {
            return request(master, response.path("before"), response.path("after"), false, Optional.empty());
        }
        ObjectNode shown = response.path("after").deepCopy();
        shown.properties().removeIf(field -> !given.has(field.getKey()));
        return ofUpdate(master, Json.object(), shown);
    }

    private static Changes request(
            MasterClient master, JsonNode before, JsonNode after, boolean partial, Optional<List<String>> changed) {
        var answer = master.send(ApiRequest.of(WorkloadApi.COMPARE_DEFINITIONS)
                .with(new Comparison(orEmpty(before), orEmpty(after), Optional.of(partial), changed))
                .takingMinutes());
        var remedy = answer.notFound() || answer.forbidden()
                ? "Upgrade the masters, or use the 'moor' command of their release."
                : "Fix the error above and retry.";
        return new Changes(
                answer.orFail("Cannot compare the definitions.", remedy).json());
    }

    private static JsonNode orEmpty(JsonNode definition) {
        return definition.isObject() ? definition : Json.object();
    }

    public boolean isEmpty() {
        return json.path("changes").isEmpty();
    }

    /** Whether anything but this field differs. */
    public boolean hasOtherThan(String field) {
        return json.path("changes")
                .valueStream()
                .anyMatch(change -> !change.path("field").asText().equals(field));
    }

    public String summary() {
        return json.path("summary").asText();
    }

    /** Prints a heading and the changes, and adds them to the JSON output as {@code changes}. */
    public ObjectNode print(Verb verb, String heading, ObjectNode output) {
        verb.say(heading);
        Json.texts(json.path("lines")).forEach(line -> verb.say("  " + line));
        output.putArray("changes").addAll(Json.elements(json.path("changes")));
        return output;
    }
}
