package io.moorage.cli.workload.batch;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The batch framework's routes. */
public final class Batches {
    private static final String ROOT = "/moorage/v1/batch";
    /** The job, a mark, the index, how often it was launched. */
    private static final Pattern TASK_ID = Pattern.compile("(?<job>.+)\\.\\w+\\.(?<index>\\d{1,9})\\.\\d{1,9}");

    private static final String REMEDY =
            "Check the jobs with 'moor batch list' and the frameworks with 'moor plugin list'.";

    private final MasterClient master;

    public Batches(MasterClient master) {
        this.master = master;
    }

    MasterClient master() {
        return master;
    }

    /** All of them; none too where the master has no batch framework. */
    public List<Job> jobs() {
        Answer answer = master.get(ROOT);
        if (answer.notFound()) {
            return List.of();
        }
        answer.orFail("Cannot list the batch jobs.", "Run 'moor doctor' to diagnose the problem.");
        return Json.elements(answer.json().path("jobs")).stream().map(Job::new).toList();
    }

    public Job job(String id) {
        return new Job(master.get(path(id))
                .orFail("Cannot read batch job '%s'.".formatted(id), REMEDY)
                .json());
    }

    /** Absent if there is none of that id, or no batch framework. */
    public Optional<Job> find(String id) {
        Answer answer = master.get(path(id));
        return answer.ok() && answer.json().isObject() ? Optional.of(new Job(answer.json())) : Optional.empty();
    }

    /** How the task with that id ended or runs, if it is the last launch of one of a job that is there. */
    public Optional<JsonNode> resultOf(String taskId) {
        var parts = TASK_ID.matcher(taskId);
        return parts.matches() && find(parts.group("job")).isPresent()
                ? Json.elements(results(parts.group("job"), "&limit=1&from=" + parts.group("index"))
                                .path("results"))
                        .stream()
                        .filter(result -> result.path("taskId").asText().equals(taskId))
                        .findFirst()
                : Optional.empty();
    }

    public Answer create(JsonNode definition, boolean dryRun) {
        return master.post(ROOT + (dryRun ? "?dryRun=true" : ""), Optional.of(definition));
    }

    /** How many are tried again. */
    public int retry(String id, JsonNode which) {
        return master.post(path(id) + "/retry", Optional.of(which))
                .orFail("Cannot retry tasks of batch job '%s'.".formatted(id), REMEDY)
                .json()
                .path("retried")
                .asInt();
    }

    public JsonNode remove(String id) {
        return master.delete(path(id))
                .orFail("Cannot cancel batch job '%s'.".formatted(id), REMEDY)
                .json();
    }

    /** Each page of results. */
    public void results(String id, Optional<String> state, Consumer<List<JsonNode>> page) {
        Optional<String> from = Optional.of("0");
        while (from.isPresent()) {
            JsonNode json = results(id, state.map("&state="::concat).orElse("") + "&from=" + from.get());
            page.accept(Json.elements(json.path("results")));
            from = json.has("next") ? Optional.of(json.path("next").asText()) : Optional.empty();
        }
    }

    /** Returns the state of the task with this index, or else of the next one. */
    public JsonNode resultFrom(String id, int index) {
        return results(id, "&limit=1&from=" + index).path("results").path(0);
    }

    public JsonNode result(String id, int index) {
        JsonNode result = resultFrom(id, index);
        if (result.has("step") && !job(id).steps().isEmpty()) {
            throw FailedException.usage(
                    "Cannot select a task of '%s'.".formatted(id),
                    "It is a workflow.",
                    "Name one of its steps, such as '%s--%s'."
                            .formatted(id, result.path("step").asText()));
        }
        if (result.path("index").asInt(-1) != index || !result.has("taskId")) {
            throw FailedException.refused(
                    "No logs for task %d of batch job '%s'.".formatted(index, id),
                    result.path("index").asInt(-1) == index
                            ? "The task has not been launched yet."
                            : "The job has no such index.",
                    "List the tasks with 'moor batch results %s'.".formatted(id));
        }
        return result;
    }

    private JsonNode results(String id, String query) {
        return master.get(path(id) + "/results?" + query.substring(1))
                .orFail("Cannot read the results of batch job '%s'.".formatted(id), REMEDY)
                .json();
    }

    /** Of the batch framework, as the master knows it. */
    public String frameworkId() {
        return master.get(ROOT)
                .orFail("Cannot query the batch framework.", "Run 'moor doctor' to diagnose the problem.")
                .json()
                .path("frameworkId")
                .asText("");
    }

    private static String path(String id) {
        return ROOT + "/" + MasterClient.query(id);
    }
}
