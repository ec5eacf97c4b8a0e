package io.moorage.cron.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobName;
import io.moorage.workload.Turn;
import io.moorage.workload.kind.Workload;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds a job's columns, upcoming runs and history to its report. */
record CronReport(CronEngine engine, Job job) {
    Workload addRow(Workload workload) {
        var status = SummaryJson.explained(job, engine.state());
        var state = status.path("state").asText();
        var parents = job.parents().stream().map(JobName::value).collect(Collectors.joining(", "));
        return workload.column("JOB", job.name().value())
                .column("LAST", status.path("status").asText())
                .column(
                        "STATE",
                        (job.finished() && state.equals("idle")) ? "finished" : (job.disabled() ? "suspended" : state))
                .column("NEXT", status.path(JobJson.EXPLAIN).at("/nextSlots/0").asText("-"))
                .column(
                        "SCHEDULE OR PARENTS",
                        parents.isEmpty() ? status.path("schedule").asText() : "after " + parents);
    }

    Workload addDetails(Workload workload, Turn turn) {
        var status = JobJson.explained(job, engine, turn).path(JobJson.EXPLAIN);
        if (!status.path("nextSlots").isEmpty()) {
            workload.note("Next: " + joined(status.path("nextSlots"), ", "));
        }
        status.path("history").forEach(entry -> workload.note(line(entry)));
        Stream.concat(
                        status.path("running").valueStream().toList().reversed().stream(),
                        status.path("history").valueStream().filter(entry -> entry.has("taskId")))
                .findFirst()
                .flatMap(run -> run.optional("batchJob"))
                .ifPresent(id -> workload.latestRun("batch", id.asText()));
        return workload.recurring().status(status).message(joined(status.path("sentences"), " "));
    }

    private static String joined(JsonNode texts, String separator) {
        return texts.valueStream().map(JsonNode::asText).collect(Collectors.joining(separator));
    }

    private static String line(JsonNode entry) {
        var message = entry.path("message").asText();
        if (entry.has("missed")) {
            return "%s  missed %d: %s"
                    .formatted(entry.path("first").asText(), entry.path("count").asLong(), message);
        }
        var outcome = entry.path("due").asText() + "  "
                + entry.path("outcome").asText().toLowerCase(Locale.ROOT);
        var cause = (entry.has("exit") || message.isEmpty()) ? "" : ": " + message;
        if (entry.has("batchJob")) {
            var host = entry.path("host").asText();
            return "%s%s  %sbatch job %s%s"
                    .formatted(
                            outcome,
                            exit(entry.path("exit")),
                            host.isEmpty() ? "" : "on " + host + ", ",
                            entry.path("batchJob").asText(),
                            cause);
        }
        int evictions = entry.path("evictions").asInt();
        return "%s%s%s  on %s, task %s%s"
                .formatted(
                        outcome,
                        exit(entry.path("exit")),
                        evictions == 0 ? "" : ", %d eviction%s".formatted(evictions, evictions == 1 ? "" : "s"),
                        entry.path("host").asText(),
                        entry.path("taskId").asText(),
                        cause);
    }

    private static String exit(JsonNode exit) {
        if (exit.has("code")) {
            return ", code " + exit.path("code").asInt();
        }
        if (exit.has("signal")) {
            return ", signal " + exit.path("signal").asInt();
        }
        return exit.has("outOfMemory") ? ", out of memory" : "";
    }
}
