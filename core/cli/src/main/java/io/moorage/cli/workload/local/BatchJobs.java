package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.Sandbox;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The routes of batch that no other kind has: the result of each task, and the jobs that belong to a running command. */
record BatchJobs(MasterClient master) {
    static final String ROOT = "/moorage/v1/batch";

    private static final String WORKLOADS = "/moorage/v1/workloads/batch";

    private static final String REMEDY =
            "Check the jobs with 'moor batch list' and the frameworks with 'moor plugin list'.";

    BatchJob get(String id) {
        var answer = master.get(path(id)).orFail("Cannot read batch job '%s'.".formatted(id), REMEDY);
        return new BatchJob(this, answer.json());
    }

    boolean exists(String id) {
        var answer = master.get(path(id));
        if (answer.unavailable()) {
            answer.orFail("Cannot read batch job '%s'.".formatted(id), REMEDY);
        }
        return answer.ok();
    }

    /**
     * Creates a job in the format {@code moorage: 1}, and never replaces one. An existing job with the same definition is no error,
     * so the request can be repeated.
     */
    Answer createOnce(JsonNode definition) {
        var answer = master.put(WORKLOADS + "?revision=none", definition);
        if (answer.status() != HttpURLConnection.HTTP_PRECON_FAILED) {
            return answer;
        }
        var plan = master.put(WORKLOADS + "?dryRun=true", definition);
        boolean same = plan.ok() && plan.json().path("after").equals(plan.json().path("before"));
        return same || plan.unavailable() ? plan : answer;
    }

    /** Returns whether {@link #createOnce} found another job with the ID. */
    static boolean isTaken(Answer answer) {
        return answer.conflict() || answer.status() == HttpURLConnection.HTTP_PRECON_FAILED;
    }

    /** Kills the job's tasks, and keeps the job. */
    void stop(String id) {
        master.post(path(id) + "/stop", Optional.empty()).orFail("Cannot stop batch job '%s'.".formatted(id), REMEDY);
    }

    void renewLease(String id) {
        master.post(path(id) + "/lease", Optional.empty());
    }

    JsonNode remove(String id) {
        return master.delete(path(id))
                .orFail("Cannot cancel batch job '%s'.".formatted(id), REMEDY)
                .json();
    }

    /** Passes each page of results to the consumer. */
    void results(String id, Optional<String> state, Consumer<List<JsonNode>> page) {
        var filter = state.map(name -> "state=" + name + "&").orElse("");
        for (var from = "0"; !from.isEmpty(); ) {
            JsonNode json = results(id, filter + "from=" + from);
            page.accept(Json.elements(json.path("results")));
            from = json.path("next").asText();
        }
    }

    private JsonNode results(String id, String query) {
        return master.get(path(id) + "/results?" + query)
                .orFail("Cannot read the results of batch job '%s'.".formatted(id), REMEDY)
                .json();
    }

    List<JsonNode> firstResults(String id, int count) {
        return Json.elements(results(id, "limit=" + count).path("results"));
    }

    /** Returns the state of the task with this index, or else of the next one. */
    JsonNode resultFrom(String id, int index) {
        return results(id, "limit=1&from=" + index).path("results").path(0);
    }

    Sandbox sandbox(String id, int index) {
        JsonNode result = resultFrom(id, index);
        if (result.has("step") && !get(id).json().path("steps").isEmpty()) {
            throw FailedException.usage(
                    "Cannot select a task of '%s'.".formatted(id),
                    "It is a workflow.",
                    "Name one of its steps, such as '%s--%s'."
                            .formatted(id, result.path("step").asText()));
        }
        boolean exists = result.path("index").asInt(-1) == index;
        if (!exists || !result.has("taskId")) {
            throw FailedException.refused(
                    "No logs for task %d of batch job '%s'.".formatted(index, id),
                    exists ? "The task has not been launched yet." : "The job has no such index.",
                    "List the tasks with 'moor batch results %s'.".formatted(id));
        }
        return Sandbox.of(master, frameworkId(), result);
    }

    String frameworkId() {
        var answer = master.get(ROOT + "?jobs=false")
                .orFail("Cannot query the batch framework.", "Run 'moor doctor' to diagnose the problem.");
        return answer.json().path("frameworkId").asText("");
    }

    private static String path(String id) {
        return ROOT + "/" + MasterClient.query(id);
    }
}
