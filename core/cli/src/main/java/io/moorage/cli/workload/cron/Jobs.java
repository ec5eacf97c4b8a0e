package io.moorage.cli.workload.cron;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.DryRun;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Asks the cron framework, whose answers are Chronos'. */
public record Jobs(MasterClient master) {
    private static final String PREFIX = "/v1/scheduler";
    private static final Pattern TASK_ID = Pattern.compile("ct\\.\\d{1,18}\\.\\d{1,9}\\.(?<job>.+)\\.\\w+");
    private static final String EXPLAINED = "?embed=moorage.explain";

    /** Each in a line: name, status, state, schedule, parents, and under {@code moorage.explain} the next slots and the last run. */
    public List<JsonNode> summary() {
        var answer = master.get(PREFIX + "/jobs/summary" + EXPLAINED)
                .orFail("Cannot list the jobs.", "Check that the cron framework is running with 'moor plugin list'.");
        return Json.elements(answer.json().path("jobs"));
    }

    /** One with what is known beyond Chronos' fields; absent if there is none of that name, or no cron framework. */
    public Optional<Job> find(String name) {
        if (name.contains("/")) {
            return Optional.empty();
        }
        var answer = master.get(path(name) + EXPLAINED);
        return answer.ok() && answer.json().isObject() ? Optional.of(new Job(answer.json())) : Optional.empty();
    }

    /** The job of a task, as its id tells: {@code ct.DUE.ATTEMPT.JOB.MARK}. */
    public static Optional<String> nameIn(String taskId) {
        var parts = TASK_ID.matcher(taskId);
        return parts.matches()
                ? Optional.of(parts.group("job").replace('~', ' ').replace('@', '#'))
                : Optional.empty();
    }

    public Job get(String name) {
        return find(name)
                .orElseThrow(() -> FailedException.refused(
                        "Job '%s' not found.".formatted(name),
                        "The job does not exist, or the cron framework is not running.",
                        "List the jobs with 'moor jobs'."));
    }

    /** Creates it, or replaces the one of its name. */
    public Answer put(JsonNode definition) {
        var kind = definition.path("parents").isEmpty() ? "/iso8601" : "/dependency";
        return master.post(PREFIX + kind, Optional.of(definition));
    }

    /**
     * Validates a job without storing it. Returns empty if the master is too old to do so.
     *
     * @param pending maps the jobs that would be stored first to their parents
     */
    public Optional<Answer> dryRun(JsonNode definition, JsonNode pending) {
        return DryRun.request(
                master, PREFIX + "/dry-run", Json.object().setAll(Map.of("job", definition, "pending", pending)));
    }

    public Answer runNow(String name) {
        return master.put(path(name), Json.object());
    }

    /** Starts a run with environment variables and arguments of its own. */
    public Answer runNow(String name, Map<String, String> parameters, String arguments) {
        if (parameters.isEmpty() && arguments.isEmpty()) {
            return runNow(name);
        }
        var body = Json.object().put("arguments", arguments);
        parameters.forEach(body.putObject("parameters")::put);
        return master.post(PREFIX + "/run/" + MasterClient.query(name), Optional.of(body));
    }

    public Answer backfill(String name, String from, String to) {
        return master.post(
                PREFIX + "/backfill/" + MasterClient.query(name),
                Optional.of(Json.object().put("from", from).put("to", to)));
    }

    public Answer cancelBackfill(String name) {
        return master.delete(PREFIX + "/backfill/" + MasterClient.query(name));
    }

    public Answer suspend(String name) {
        return putDisabled(name, true);
    }

    public Answer resume(String name) {
        return putDisabled(name, false);
    }

    /** Chronos' way: the definition is written back as it was read, but for that one field. */
    private Answer putDisabled(String name, boolean disabled) {
        var answer = master.get(path(name));
        return answer.json() instanceof ObjectNode definition && answer.ok()
                ? put(definition.put("disabled", disabled))
                : answer;
    }

    public Answer kill(String name) {
        return master.delete(PREFIX + "/task/kill/" + MasterClient.query(name));
    }

    public Answer remove(String name) {
        return master.delete(path(name));
    }

    private static String path(String name) {
        return PREFIX + "/job/" + MasterClient.query(name);
    }
}
