package io.moorage.cli.workload.cron;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.DryRun;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.kind.BundledKind;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.NativeRun;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;
import io.moorage.cli.workload.kind.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The kind {@code cron}: the cron framework's routes, which are those of Chronos, and the table of its jobs. */
public record CronJobs(MasterClient master) implements BundledKind {
    private static final String ROOT = "/v1/scheduler";
    private static final String EMBED = "?embed=moorage.explain";

    /** The format is {@code ct.DUE.ATTEMPT.JOB.MARK}. */
    private static final Pattern TASK_ID = Pattern.compile("ct\\.\\d{1,18}\\.\\d{1,9}\\.(?<job>.+)\\.\\w+");

    @Override
    public String name() {
        return "cron";
    }

    /** Ignores failures: the cron framework is optional, and {@code moor jobs} reports why it cannot be read. */
    @Override
    public Listing list(Instant now, Consumer<FailedException> failed) {
        return listing("cronJobs", Listing.orEmpty(this::summaries, ignored -> {}));
    }

    @Override
    public List<? extends Workload> search(String id) {
        return find(id).stream().toList();
    }

    @Override
    public Optional<PlacedTask> findFinishedTask(String id) {
        var parts = TASK_ID.matcher(id);
        return parts.matches()
                ? find(parts.group("job").replace('~', ' ').replace('@', '#')).flatMap(job -> job.task(id))
                : Optional.empty();
    }

    @Override
    public Submission submission(RunRequest request) {
        return new CronRun(request.verb(), this, request.definition(), request.siblings());
    }

    @Override
    public NativeRun.Outcome outcome(RunRequest request) {
        return submitted -> {
            submitted
                    .neverFits()
                    .ifPresent(why -> request.verb()
                            .warn("The runs of '%s' cannot be placed on any agent. %s".formatted(submitted.id(), why)));
            var job = get(submitted.id());
            job.sentences().forEach(sentence -> request.verb().say("  " + sentence));
            return job.json();
        };
    }

    List<JsonNode> summaries() {
        var answer = master.get(ROOT + "/jobs/summary" + EMBED)
                .orFail("Cannot list the jobs.", "Check that the cron framework is running with 'moor plugin list'.");
        return Json.elements(answer.json().path("jobs"));
    }

    static Listing listing(String field, List<JsonNode> summaries) {
        var table = new Table("JOB", "LAST", "STATE", "NEXT", "SCHEDULE OR PARENTS");
        for (var job : summaries) {
            table.row(
                    job.path("name").asText(),
                    job.path("status").asText(),
                    state(job),
                    job.at("/moorage.explain/nextSlots/0").asText("-"),
                    job.path("parents").isEmpty() ? job.path("schedule").asText() : "after " + job.path("parents"));
        }
        return new Listing(field, summaries, table);
    }

    private static String state(JsonNode job) {
        var state = job.path("state").asText();
        if (job.at("/moorage.explain/finished").asBoolean() && state.equals("idle")) {
            return "finished";
        }
        return job.path("disabled").asBoolean() ? "suspended" : state;
    }

    /** Returns empty if the job does not exist or the cron framework is not running. */
    private Optional<CronJob> find(String name) {
        if (name.contains("/")) {
            return Optional.empty();
        }
        var answer = master.get(path("job", name) + EMBED);
        return answer.ok() && answer.json().isObject()
                ? Optional.of(new CronJob(this, answer.json()))
                : Optional.empty();
    }

    CronJob get(String name) {
        return find(name)
                .orElseThrow(() -> FailedException.refused(
                        "Job '%s' not found.".formatted(name),
                        "The job does not exist, or the cron framework is not running.",
                        "List the jobs with 'moor jobs'."));
    }

    /** Creates or replaces a job. */
    Answer put(JsonNode definition) {
        var route = definition.path("parents").isEmpty() ? "/iso8601" : "/dependency";
        return master.post(ROOT + route, Optional.of(definition));
    }

    /**
     * Validates a job without storing it. Returns empty if that is not possible; see {@link DryRun}.
     *
     * @param pending maps the jobs that would be stored first to their parents
     */
    Optional<Answer> dryRun(JsonNode definition, JsonNode pending) {
        return DryRun.request(
                master, ROOT + "/dry-run", Json.object().setAll(Map.of("job", definition, "pending", pending)));
    }

    /** Starts a run, which may have environment variables and arguments of its own. */
    Answer runNow(String name, Map<String, String> parameters, String arguments) {
        if (parameters.isEmpty() && arguments.isEmpty()) {
            return master.put(path("job", name), Json.object());
        }
        var body = Json.object().put("arguments", arguments);
        parameters.forEach(body.putObject("parameters")::put);
        return master.post(path("run", name), Optional.of(body));
    }

    Answer backfill(String name, String from, String to) {
        return master.post(
                path("backfill", name),
                Optional.of(Json.object().put("from", from).put("to", to)));
    }

    Answer cancelBackfill(String name) {
        return master.delete(path("backfill", name));
    }

    /** Writes the definition back with one field changed, as a Chronos client does. */
    Answer setDisabled(String name, boolean disabled) {
        var answer = master.get(path("job", name));
        return answer.json() instanceof ObjectNode definition && answer.ok()
                ? put(definition.put("disabled", disabled))
                : answer;
    }

    Answer kill(String name) {
        return master.delete(path("task/kill", name));
    }

    Answer remove(String name) {
        return master.delete(path("job", name));
    }

    private static String path(String route, String name) {
        return ROOT + "/" + route + "/" + MasterClient.query(name);
    }
}
