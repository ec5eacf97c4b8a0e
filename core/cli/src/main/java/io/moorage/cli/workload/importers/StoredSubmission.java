package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;

/** Stores a batch definition that declares parameters, for {@code moor run}. */
final class StoredSubmission implements Submission {
    private final MasterClient master;
    private final RunRequest request;
    private final String id;
    private JsonNode stored = Json.object();

    StoredSubmission(MasterClient master, RunRequest request) {
        this.master = master;
        this.request = request;
        id = request.definition().id();
    }

    @Override
    public void validate() {
        send(true);
    }

    @Override
    public JsonNode preview() {
        validate();
        request.verb().say("%s %s\nWould store the definition, and run nothing.".formatted(created() ? "+" : "~", id));
        return stored;
    }

    @Override
    public void submit() {
        send(false);
        var command =
                "moor batch dispatch %s %s".formatted(id, stored.path("usage").asText());
        request.verb().say("%s %s. Run it with: %s".formatted(created() ? "Stored" : "Updated", id, command.strip()));
    }

    @Override
    public JsonNode await() {
        return stored;
    }

    private boolean created() {
        return stored.path("created").asBoolean();
    }

    private void send(boolean dryRun) {
        var definition = request.definition();
        var what = "Cannot store the definition in '%s'.".formatted(definition.file());
        if (id.isEmpty()) {
            throw FailedException.refused(what, "It needs an 'id'.", "Fix the file and retry.");
        }
        var answer = master.put(
                BatchRun.ROOT + "/_stored/" + MasterClient.query(id) + (dryRun ? "?dryRun=true" : ""),
                definition.json().deepCopy().without("kind"));
        stored = Rejections.check(answer, definition, what, "Fix the file and retry.")
                .json();
    }
}
