package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.kind.FieldDiff;
import java.util.List;
import java.util.stream.IntStream;

/** The stored versions of an app or pod, the newest first. */
public record History(JsonNode json) {
    public static History read(Deployable workload) {
        var id = workload.id();
        return new History(workload.services()
                .history(id)
                .orFail("Cannot read the history of '%s'.".formatted(id), "List the apps with 'moor ps'.")
                .json());
    }

    public List<JsonNode> versions() {
        return Json.elements(json.path("versions"));
    }

    /** Finds a version by its timestamp, or by the number of versions after it. */
    public JsonNode find(String name) {
        var versions = versions();
        return IntStream.range(0, versions.size())
                .filter(i -> name.equals(Integer.toString(i))
                        || name.equals(versions.get(i).path("version").asText()))
                .mapToObj(versions::get)
                .findFirst()
                .orElseThrow(() -> missing("version '%s'".formatted(name)));
    }

    public JsonNode rollbackTarget() {
        return find(json.optional("rollbackVersion")
                .orElseThrow(() -> missing("earlier configuration"))
                .asText());
    }

    public static List<FieldDiff.Entry> diff(JsonNode from, JsonNode to) {
        return FieldDiff.ofComplete(from.path("definition"), to.path("definition"));
    }

    private FailedException missing(String what) {
        var id = json.path("id").asText();
        return FailedException.refused(
                "Version not found.",
                "'%s' has no %s.".formatted(id, what),
                "List its versions with 'moor history %s'.".formatted(id));
    }
}
