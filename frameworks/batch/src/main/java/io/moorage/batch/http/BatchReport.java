package io.moorage.batch.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.batch.model.JobWriter;
import io.moorage.batch.model.StoredDefinition;
import io.moorage.batch.slot.SlotScript;
import io.moorage.workload.Turn;
import io.moorage.workload.kind.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Adds the progress, columns and result of a job, or of the jobs of a workflow, to its report. */
final class BatchReport {
    private static final int ADVICE_TASKS_MIN = 500;
    private static final int ADVICE_SAMPLE_MIN = 100;

    private final String id;
    private final List<Job> jobs;
    private final Turn turn;
    private final ObjectNode status;

    BatchReport(Turn turn, String id, List<Job> jobs) {
        this.id = id;
        this.jobs = jobs;
        this.turn = turn;
        status = JobRoutes.summary(turn, id, jobs);
    }

    static Workload ofStored(StoredDefinition stored) {
        var usage = "Run it with: moor batch dispatch %s %s"
                .formatted(stored.id(), StoredRoutes.usage(stored))
                .strip();
        return new Workload(stored.id(), stored.role())
                .message(usage)
                .result(usage, "", "")
                .definition(stored.toJson());
    }

    Workload addRow(Workload workload, boolean paused) {
        return workload.column("BATCH", id)
                .column("STATE", paused ? "paused" : status.path("state").asText())
                .column("DONE", "%d/%d".formatted(done(status), count("tasks")))
                .column("FAILED", String.valueOf(count("failed")))
                .column("ACTIVE", String.valueOf(count("live")))
                .column("LEFT", timeLeft());
    }

    Workload addDetails(Workload workload, BatchEngine engine) {
        jobs.forEach(job -> JobJson.addExplanation(
                status, JobRoutes.isWorkflow(id, jobs) ? job.step().name() + ": " : "", job, engine, turn.now()));
        engine.frameworkId().ifPresent(framework -> status.put("frameworkId", framework.value()));
        status.path("why").forEach(why -> workload.note(why.asText()));
        for (var step : status.path("steps")) {
            workload.note("%s: %s, %s"
                    .formatted(step.path("id").asText(), step.path("state").asText(), progress(step)));
        }
        var failures = status.path("lastFailures").findValuesAsText("sentence");
        if (!failures.isEmpty()) {
            workload.note("Recent failures:");
            failures.forEach(failure -> workload.note("  " + failure));
        }
        if (wouldGainFromReuse()) {
            workload.advice(
                    "These tasks take less than a second each. If they can share a sandbox, add \"reuse\": true to start them faster.");
        }
        if (jobs.stream().allMatch(Job::over)) {
            addResult(workload, failures);
        }
        return workload.status(status)
                .message(progress(status) + pace())
                .finite(status.optional("endedAt").map(at -> Instant.parse(at.asText())));
    }

    private void addResult(Workload workload, List<String> failures) {
        var failed = jobs.stream().filter(job -> job.failed() > 0).findFirst();
        if (failed.isEmpty()) {
            workload.result("%s finished: %s succeeded.".formatted(id, counted(count("succeeded"), "task")), "", "");
            return;
        }
        var job = failed.get();
        job.failures().stream()
                .max(Comparator.comparing(Job.Failure::at))
                .ifPresent(failure -> workload.failureLog(
                        failure.taskId(),
                        failure.agentId(),
                        job.definition().reuse() ? SlotScript.filePrefix(failure.index()) : ""));
        workload.result(
                "%d of %s in '%s' failed.".formatted(count("failed"), counted(count("tasks"), "task"), id),
                failures.isEmpty()
                        ? "Run 'moor batch results %s --failed' for details.".formatted(id)
                        : String.join("\n", failures),
                "List failures with 'moor batch results %1$s --failed', read a task's output with 'moor batch logs %2$s INDEX', and rerun them with 'moor batch retry %1$s'.%3$s"
                        .formatted(
                                id,
                                job.id(),
                                job.id().equals(id)
                                        ? ""
                                        : " To correct a step, edit the definition and pass it to 'moor run'."));
    }

    /** More tasks end per second than run at once if each takes less than a second. */
    private boolean wouldGainFromReuse() {
        var definition = jobs.getFirst().definition();
        return count("tasks") >= ADVICE_TASKS_MIN
                && count("succeeded") >= ADVICE_SAMPLE_MIN
                && count("live") > 0
                && status.path("tasksPerSecond").asDouble() > count("live")
                && !definition.reuse()
                && !definition.gang()
                && definition.step().isEmpty()
                && definition.outputs().isEmpty()
                && !JobWriter.write(definition).has("executor");
    }

    private static String progress(JsonNode counts) {
        var parts = new StringJoiner(", ")
                .add("%d of %d done"
                        .formatted(done(counts), counts.path("tasks").asInt()));
        Stream.of("failed", "skipped")
                .filter(state -> counts.path(state).asInt() > 0)
                .forEach(state -> parts.add(counts.path(state).asInt() + " " + state));
        var active = counts.path("steps")
                .valueStream()
                .filter(step -> step.path("live").asInt() > 0)
                .map(step -> step.path("name").asText())
                .toList();
        parts.add(
                counts.path("live").asInt() + " active" + (active.isEmpty() ? "" : " in " + String.join(", ", active)));
        for (var event : List.of("eviction", "preemption")) {
            if (counts.path(event + "s").asInt() > 0) {
                parts.add(counted(counts.path(event + "s").asInt(), event));
            }
        }
        return parts.toString();
    }

    /** It is empty while nothing runs, because a client takes each new message for progress. */
    private String pace() {
        double rate = status.path("tasksPerSecond").asDouble();
        return (count("live") == 0 || rate == 0)
                ? ""
                : ", %s per second%s".formatted(rate, timeLeft().isEmpty() ? "" : ", " + timeLeft() + " left");
    }

    private String timeLeft() {
        if (!status.has("secondsLeft")) {
            return "";
        }
        var left =
                Duration.ofSeconds((long) Math.ceil(status.path("secondsLeft").asDouble()));
        if (left.toMinutes() < 2) {
            return "about %d s".formatted(left.toSeconds());
        }
        return left.toHours() < 2 ? "about %d min".formatted(left.toMinutes()) : "about %d h".formatted(left.toHours());
    }

    private int count(String field) {
        return status.path(field).asInt();
    }

    private static int done(JsonNode counts) {
        return Stream.of("succeeded", "failed", "skipped")
                .mapToInt(field -> counts.path(field).asInt())
                .sum();
    }

    private static String counted(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
