package io.moorage.cli.migration.cutover;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.migration.plan.JobSpec;
import io.moorage.cli.migration.source.Api;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Edits this cluster's jobs. It keeps their counters and their schedules as submitted. */
record ImportedJobs(Api here) {
    private static final String DEFINITION = "/v1/scheduler/definition";

    void edit(String name, UnaryOperator<JobSpec> change) {
        var stored = read(name);
        var path = DEFINITION + "?revision="
                + MasterClient.query(stored.path("revision").asText());
        post(name, path, change.apply(new JobSpec(stored.path("definition"))).json());
    }

    /** Returns the next slots that the job would have here if it were enabled now. */
    List<Instant> upcoming(String name) {
        var job = new JobSpec(read(name).path("definition")).withEnabled(true);
        var preview = post(name, "/v1/scheduler/dry-run", Json.object().set("job", job.json()));
        return Json.texts(preview.path("nextSlots")).stream()
                .map(Instant::parse)
                .toList();
    }

    private JsonNode read(String name) {
        return here.read(MasterClient.path(DEFINITION, name), json -> json.has("definition"));
    }

    private JsonNode post(String name, String path, JsonNode body) {
        return here.send("POST", path, Optional.of(body))
                .orFail(
                        "Cannot update job '%s' in this cluster.".formatted(name),
                        "Fix the cause and repeat the command.")
                .json();
    }
}
