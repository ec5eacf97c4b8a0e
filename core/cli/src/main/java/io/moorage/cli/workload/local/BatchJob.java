package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.workload.importers.BatchRun;
import java.util.List;
import java.util.Optional;

/** A job that a command of this package has submitted. */
record BatchJob(BatchJobs jobs, JsonNode json) {
    String id() {
        return json.path("id").asText();
    }

    String state() {
        return json.path("state").asText();
    }

    boolean terminal() {
        return state().equals("succeeded") || state().equals("failed");
    }

    /** Returns the messages of the most recent failures, the latest first. */
    List<String> lastFailures() {
        return json.path("lastFailures").findValuesAsText("sentence");
    }

    Optional<String> submittedNeverFits() {
        return BatchRun.neverFits(jobs.master(), json);
    }
}
