package io.moorage.cli.workload.batch;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The routes of the batch definitions that are stored and run by name. */
public record StoredDefinitions(MasterClient master) {
    private static final String ROOT = BatchJobs.ROOT + "/_stored";
    private static final String REMEDY = "List the definitions and their parameters with 'moor batch stored'.";

    List<JsonNode> all() {
        var answer = master.get(ROOT)
                .orFail("Cannot list the stored definitions.", "Run 'moor doctor' to diagnose the problem.");
        return Json.elements(answer.json().path("stored"));
    }

    public boolean exists(String id) {
        return id.matches("[\\w-]+") && master.get(path(id)).ok();
    }

    /** Fails with the commands that apply if the ID names a stored definition, which is not a workload. */
    public void rejectIfStored(String id) {
        if (exists(id)) {
            throw FailedException.refused(
                    "Cannot describe '%s'.".formatted(id),
                    "It is a stored batch definition, which has no tasks of its own.",
                    "Show it with 'moor batch stored %1$s', or run it with 'moor batch dispatch %1$s'.".formatted(id));
        }
    }

    JsonNode definition(String id) {
        return get(id).path("definition");
    }

    JsonNode get(String id) {
        return master.get(path(id))
                .orFail("Cannot read stored definition '%s'.".formatted(id), REMEDY)
                .json();
    }

    Answer put(String id, JsonNode definition, boolean dryRun) {
        return master.put(path(id) + (dryRun ? "?dryRun=true" : ""), definition);
    }

    JsonNode remove(String id) {
        return master.delete(path(id))
                .orFail("Cannot remove stored definition '%s'.".formatted(id), REMEDY)
                .json();
    }

    /** Starts a run with arguments of the form {@code NAME=VALUE}, and returns its job. */
    JsonNode run(String id, List<String> arguments, Optional<String> runId) {
        var request = Json.object();
        runId.ifPresent(given -> request.put("id", given));
        var values = request.putObject("parameters");
        for (var argument : arguments) {
            var parts = argument.split("=", 2);
            if (parts.length < 2 || parts[0].isEmpty() || values.has(parts[0])) {
                throw FailedException.usage(
                        "Invalid parameter '%s'.".formatted(argument),
                        "Each parameter must be given once, as NAME=VALUE.",
                        REMEDY);
            }
            values.put(parts[0], parts[1]);
        }
        return master.post(path(id) + "/runs", Optional.of(request))
                .orFail("Cannot run '%s'.".formatted(id), REMEDY)
                .json();
    }

    static Table table(List<JsonNode> definitions) {
        var table = new Table("STORED", "ROLE", "PARAMETERS");
        definitions.forEach(stored ->
                table.row(stored.path("id").asText(), stored.path("role").asText(), usage(stored)));
        return table;
    }

    /** Returns a text such as {@code DAY=VALUE [MODE=fast]}. */
    static String usage(JsonNode stored) {
        return stored.path("parameters")
                .valueStream()
                .map(parameter -> parameter.has("default")
                        ? "[%s=%s]"
                                .formatted(
                                        parameter.path("name").asText(),
                                        parameter.path("default").asText())
                        : parameter.path("name").asText() + "=VALUE")
                .collect(Collectors.joining(" "));
    }

    private static String path(String id) {
        return ROOT + "/" + MasterClient.query(id);
    }
}
