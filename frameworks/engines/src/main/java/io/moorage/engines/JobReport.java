package io.moorage.engines;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.engines.cluster.Cluster;
import io.moorage.engines.cluster.Clusters;
import io.moorage.engines.model.JobField;
import io.moorage.engines.records.EngineRecords;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.kind.Workload;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The condition of an engine's streaming job, from the record {@code status} that its component writes.
 *
 * @param current whether the record is about the latest submission of the definition
 */
record JobReport(JsonNode status, boolean current, Instant now) {
    private static final int STEP_SECONDS = 15;

    /** Returns nothing for an engine that has no job, or has been removed. */
    static Optional<JobReport> of(Clusters clusters, Cluster cluster, Instant now) {
        if (!JobField.isIn(cluster.definition()) || cluster.phase() != Cluster.Phase.ACTIVE) {
            return Optional.empty();
        }
        var records = clusters.records();
        var status = JsonText.parse(records.get(cluster.id(), JobField.NAME, "status")
                                .orElse("{}"))
                        instanceof Parsed.Document(var json)
                ? json
                : JsonText.object();
        long submissions = records.owner(cluster.id())
                .map(EngineRecords.Owner::submissions)
                .orElse(0L);
        boolean current = clusters.first(cluster.id(), clusters.spec(cluster).component(JobField.NAME))
                .map(task -> RecordRoutes.version(task) + "/" + submissions)
                .equals(Optional.of(status.path("revision").asText()));
        return Optional.of(new JobReport(status, current, now));
    }

    Workload.State state() {
        return switch (current ? status.path("state").asText() : "") {
            case "RUNNING" -> Workload.State.READY;
            case "FAILED" -> Workload.State.FAILED;
            case "FINISHED" -> Workload.State.SUCCEEDED;
            default -> Workload.State.STARTING;
        };
    }

    /** Returns the current step or problem. The time of a step changes until its limit, so that {@code moor run} waits that long. */
    Optional<String> message() {
        if (!current) {
            return stall().or(() -> Optional.of("Starting the job"));
        }
        long limit = status.path("stepSeconds").asLong();
        long seconds = Duration.between(time("since"), now).toSeconds() / STEP_SECONDS * STEP_SECONDS;
        var elapsed = state() == Workload.State.STARTING && seconds > 0
                ? seconds > limit ? " (over %d s)".formatted(limit) : " (%d s)".formatted(seconds)
                : "";
        return Optional.of(text("message"))
                .filter(text -> !text.isEmpty())
                .map(text -> text + elapsed)
                .or(this::stall);
    }

    /** Returns a message if the job should complete checkpoints, but has not for too long. */
    Optional<String> stall() {
        var deadline =
                time("progressAt").plusSeconds(status.path("patienceSeconds").asInt());
        return status.path("progressAt").asLong() == 0 || now.isBefore(deadline)
                ? Optional.empty()
                : Optional.of("The job has made no steady progress since %s. %s"
                        .formatted(time("progressAt"), cause())
                        .strip());
    }

    List<String> notes() {
        return List.of(
                status.path("checkpoint").asLong() == 0
                        ? "Last checkpoint: none."
                        : "Last checkpoint: %d, at %s."
                                .formatted(status.path("checkpoint").asLong(), time("checkpointAt")),
                "Restarts of the job: %d. %s"
                        .formatted(status.path("restarts").asLong(), cause())
                        .strip());
    }

    private String cause() {
        return text("lastError").isEmpty() ? "" : "Last cause: " + text("lastError");
    }

    private Instant time(String field) {
        return Instant.ofEpochMilli(status.path(field).asLong()).truncatedTo(ChronoUnit.SECONDS);
    }

    private String text(String field) {
        return "%.1000s".formatted(status.path(field).asText().replaceAll("\\p{Cc}", " "));
    }
}
