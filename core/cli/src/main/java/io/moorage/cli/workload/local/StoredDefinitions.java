package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.text.Table;
import java.util.List;
import java.util.Optional;

/** The routes of the batch definitions that are stored and run by name. */
record StoredDefinitions(MasterClient master) {
    private static final String ROOT = BatchJobs.ROOT + "/_stored";
    private static final String REMEDY = "List the definitions and their parameters with 'moor batch stored'.";

    List<JsonNode> all() {
        var answer = master.get(ROOT)
                .orFail("Cannot list the stored definitions.", "Run 'moor doctor' to diagnose the problem.");
        return Json.elements(answer.json().path("stored"));
    }

    JsonNode get(String id) {
        return master.get(path(id))
                .orFail("Cannot read stored definition '%s'.".formatted(id), REMEDY)
                .json();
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
        definitions.forEach(stored -> table.row(
                stored.path("id").asText(),
                stored.path("role").asText(),
                stored.path("usage").asText()));
        return table;
    }

    private static String path(String id) {
        return ROOT + "/" + MasterClient.query(id);
    }
}
