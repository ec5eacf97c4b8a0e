package io.moorage.cli.workload.batch;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.kind.BundledKind;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.NativeRun;
import io.moorage.cli.workload.kind.RunHooks;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;
import io.moorage.cli.workload.kind.Workload;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The kind {@code batch}: the batch framework's routes, and the table of its jobs. */
public record BatchJobs(MasterClient master) implements BundledKind {
    static final String ROOT = "/moorage/v1/batch";

    private static final String WORKLOADS = "/moorage/v1/workloads/batch";

    /** The format is {@code JOB.MARK.INDEX.LAUNCH}. */
    private static final Pattern TASK_ID = Pattern.compile("(?<job>.+)\\.\\w+\\.(?<index>\\d{1,9})\\.\\d{1,9}");

    private static final String REMEDY =
            "Check the jobs with 'moor batch list' and the frameworks with 'moor plugin list'.";

    @Override
    public String name() {
        return "batch";
    }

    @Override
    public Listing list(Instant now, Consumer<FailedException> failed) {
        return listing(Listing.orEmpty(this::all, failed));
    }

    @Override
    public List<? extends Workload> search(String id) {
        if (id.contains("/")) {
            return List.of();
        }
        Answer answer = master.get(path(id));
        return answer.ok() && answer.json().isObject() ? List.of(new BatchJob(this, answer.json())) : List.of();
    }

    /** Finds only the latest launch of an index. */
    @Override
    public Optional<PlacedTask> findFinishedTask(String id) {
        var parts = TASK_ID.matcher(id);
        if (!parts.matches() || search(parts.group("job")).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(resultFrom(parts.group("job"), Integer.parseInt(parts.group("index"))))
                .filter(result -> result.path("taskId").asText().equals(id))
                .map(result -> PlacedTask.ended(
                        Sandbox.of(master, frameworkId(), result),
                        result.path("state").asText()));
    }

    @Override
    public Submission submission(RunRequest request) {
        return request.definition().has(Definition.Trait.STORED_ONLY)
                ? new StoredSubmission(new StoredDefinitions(master), request)
                : new BatchRun(this, request);
    }

    @Override
    public NativeRun.Outcome outcome(RunRequest request) {
        return new BatchOutcome(this, request);
    }

    /** A job's report lists only its first tasks, and with {@code reuse} only the running slots. */
    @Override
    public RunHooks runHooks() {
        return new RunHooks() {
            @Override
            public String failedOutput(String id) {
                return get(id).failedOutput();
            }
        };
    }

    /** Returns no jobs if the master has no batch framework. */
    List<BatchJob> all() {
        Answer answer = master.get(ROOT);
        if (answer.notFound()) {
            return List.of();
        }
        answer.orFail("Cannot list the batch jobs.", "Run 'moor doctor' to diagnose the problem.");
        return Json.elements(answer.json().path("jobs")).stream()
                .map(job -> new BatchJob(this, job))
                .toList();
    }

    static Listing listing(List<BatchJob> jobs) {
        return new Listing("jobs", jobs.stream().map(BatchJob::json).toList(), table("BATCH", jobs));
    }

    static Table table(String title, List<BatchJob> jobs) {
        var table = new Table(title, "STATE", "DONE", "FAILED", "ACTIVE", "LEFT");
        for (var job : jobs) {
            table.row(
                    job.id(),
                    job.state(),
                    "%d/%d".formatted(job.done(), job.count("tasks")),
                    Integer.toString(job.count("failed")),
                    Integer.toString(job.count("live")),
                    job.timeLeft());
        }
        return table;
    }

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

    Answer create(JsonNode definition, boolean dryRun) {
        return master.post(ROOT + (dryRun ? "?dryRun=true" : ""), Optional.of(definition));
    }

    /** Repeats {@link #create}, and returns the job that the same definition may have created already. */
    Answer createAgain(JsonNode definition) {
        return master.post(ROOT + "?idempotent=true", Optional.of(definition));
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

    Answer correct(String id, JsonNode definition, boolean dryRun) {
        return master.put(path(id) + (dryRun ? "?dryRun=true" : ""), definition);
    }

    /** Returns the number of tasks that run again. */
    int retry(String id, JsonNode selection) {
        var answer = master.post(path(id) + "/retry", Optional.of(selection))
                .orFail("Cannot retry tasks of batch job '%s'.".formatted(id), REMEDY);
        return answer.json().path("retried").asInt();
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

    Sandbox firstFailure(String id) {
        return Sandbox.of(
                master,
                frameworkId(),
                results(id, "limit=1&state=failed").path("results").path(0));
    }

    List<JsonNode> firstResults(String id, int count) {
        return Json.elements(results(id, "limit=" + count).path("results"));
    }

    /** Returns the state of the task with this index, or else of the next one. */
    JsonNode resultFrom(String id, int index) {
        return results(id, "limit=1&from=" + index).path("results").path(0);
    }

    /** Returns the sandboxes of the tasks that have been launched. */
    List<Sandbox> sandboxes(String id, Optional<String> state) {
        var frameworkId = frameworkId();
        var sandboxes = new ArrayList<Sandbox>();
        results(
                id,
                state,
                page -> page.stream()
                        .filter(result -> result.has("taskId") && result.has("agentId"))
                        .forEach(result -> sandboxes.add(Sandbox.of(master, frameworkId, result))));
        return sandboxes;
    }

    Sandbox sandbox(String id, int index) {
        JsonNode result = resultFrom(id, index);
        if (result.has("step") && !get(id).steps().isEmpty()) {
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
