package io.moorage.master.lists;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.master.workloads.WorkloadRow;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The problems of a workload whose runs failed or were skipped. They are alerted unless it has a webhook of its own. */
record RunProblems(WorkloadRow row, Instant now) {
    /** How long work that will not run again remains a problem. */
    private static final Duration RETENTION = Duration.ofDays(1);

    /** How long a failure is alerted if a later run has succeeded, or if none will follow. */
    private static final Duration ALERTED_FOR = Duration.ofMinutes(5);

    static boolean isTroubled(WorkloadRow row) {
        return row.isDownService() || new RunProblems(row, Instant.now()).mayAlert();
    }

    /** Returns whether an alert can concern this row, apart from a service's outage. */
    boolean mayAlert() {
        return row.notifyError().isPresent()
                || Stream.of(fault(), skipped(), failed(same -> same), recovered())
                        .flatMap(Optional::stream)
                        .anyMatch(problem -> !problem.alertKey().isEmpty());
    }

    /** A cron job stays failed during its next run. Work that its user stopped has not failed. */
    Optional<Problem> failed(UnaryOperator<WorkloadRow> explain) {
        boolean idle = row.status().equals("failed");
        boolean failed = idle
                || (lastResultIs("failed") && !row.status().equals("suspended"))
                || (failedAt().isPresent() && failedAt().equals(row.changedAt()));
        if (!failed || row.stopped() || isOlder(row.changedAt(), RETENTION)) {
            return Optional.empty();
        }
        var problem = failure(
                idle
                        ? explain.apply(row).message()
                        : row.details().path("failure").asText("The last run failed, and another is under way."));
        if (row.traits().privileged()) {
            return Optional.of(problem.alertedAs(ProblemFinder.OUTAGE));
        }
        return Optional.of(alerted() && !isOlder(row.changedAt(), ALERTED_FOR) ? problem : problem.notAlerted());
    }

    /** Returns a recent failure that a later success has ended. It is alerted, but is not in the list of problems. */
    Optional<Problem> recovered() {
        if (failedAt().isPresent()) {
            return failedAt()
                    .filter(at -> failed(same -> same).isEmpty() && alerted() && now.isBefore(at.plus(ALERTED_FOR)))
                    .map(at -> failure(row.details().path("failure").asText() + " A later change has followed."));
        }
        return row.changedAt()
                .filter(at -> lastResultIs("succeeded") && alerted() && now.isBefore(at.plus(ALERTED_FOR)))
                .map(at -> failure("A later run has succeeded."));
    }

    /** Returns a lasting fault that the kind reports. It is alerted even if the workload has a webhook of its own. */
    Optional<Problem> fault() {
        return row.details()
                .optional("alert")
                .map(cause -> new Problem(
                                false, "unhealthy", row.subject(), row.title() + " needs attention", cause.asText())
                        .alertedAs("fault"));
    }

    Optional<Problem> skipped() {
        var at = row.details().optional("skippedAt").flatMap(RunProblems::time);
        if (at.isEmpty() || isOlder(at, RETENTION)) {
            return Optional.empty();
        }
        var problem = new Problem(
                false,
                "skipped",
                row.subject(),
                row.title() + " has skipped runs",
                row.details().path("skipped").asText(),
                at);
        return Optional.of(alerted() ? problem : problem.notAlerted());
    }

    private Problem failure(String message) {
        boolean change = failedAt().isPresent() && !row.status().equals("failed");
        var title = row.title() + (change ? " could not be updated" : " failed");
        return new Problem(false, "failed", row.subject(), title, message, row.changedAt());
    }

    /** Any plugin can write the column. */
    private static Optional<Instant> time(JsonNode text) {
        try {
            return Optional.of(Instant.parse(text.asText()));
        } catch (DateTimeParseException invalid) {
            return Optional.empty();
        }
    }

    private Optional<Instant> failedAt() {
        return row.details().optional("failedAt").flatMap(RunProblems::time);
    }

    private boolean lastResultIs(String result) {
        return row.details().path("lastResult").asText().equals(result);
    }

    /** The batch job of a scheduled run is reported as its cron job. */
    private boolean alerted() {
        return !row.details().path("notifies").asBoolean()
                && !row.details().path("trigger").asText().equals("schedule");
    }

    /** Recurring work has no limit, because its next success ends the problem. */
    private boolean isOlder(Optional<Instant> time, Duration age) {
        boolean recurs = row.details().has("nextRunAt") || row.details().has("parents");
        return !recurs && time.filter(now.minus(age)::isAfter).isPresent();
    }
}
