package io.moorage.service.engine;

import io.moorage.api.StatusSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.task.TaskPreparation;
import io.moorage.service.model.AppId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The time in which agents prepare an app's instances. The program has not run yet, so this time
 * does not count against a deadline. It is not stored, because deadlines start again after a failover too.
 */
final class Preparations {
    /** Agents repeat their reports once a minute, and fail a step that stalls. */
    private static final Duration REPORT_COVERS = Duration.ofSeconds(75);

    /** This step waits without a limit, so it must not suspend deadlines. */
    private static final String SECRETS = TaskPreparation.message(List.of("secrets"), "");

    private final Map<AppId, Preparing> apps = new HashMap<>();

    /** For each app, the latest message of a starting task whose wait counts against the deadline. */
    private final Map<AppId, TaskStatus> obstacles = new HashMap<>();

    private record Report(String message, Instant until) {}

    private static final class Preparing {
        final Map<TaskId, Report> reports = new LinkedHashMap<>();
        Instant until = Instant.EPOCH;
        Instant countedUntil = Instant.EPOCH;
        Duration unclaimed = Duration.ZERO;

        void count(Instant now) {
            var end = Collections.min(List.of(until, now));
            if (countedUntil.isBefore(end)) {
                unclaimed = unclaimed.plus(Duration.between(countedUntil, end));
            }
            countedUntil = now;
            reports.values().removeIf(report -> report.until.isBefore(now));
        }
    }

    /** Takes any status of a task, and returns whether it began, continued or ended a preparation. */
    boolean reported(AppId id, TaskStatus status, Instant now) {
        var report = Optional.of(new Report(status.message(), now.plus(REPORT_COVERS)))
                .filter(any ->
                        TaskPreparation.isReport(status) && !status.message().startsWith(SECRETS));
        var known = apps.get(id);
        // A reconciliation repeats the state without the agent's message.
        boolean repeated = status.source() == StatusSource.MASTER
                && (status.state() == TaskState.TASK_STAGING || status.state() == TaskState.TASK_STARTING);
        if (!repeated) {
            noteObstacle(id, status, report.isEmpty());
        }
        if (report.isEmpty() && (repeated || known == null || !known.reports.containsKey(status.taskId()))) {
            return false;
        }
        var app = apps.computeIfAbsent(id, absent -> new Preparing());
        app.count(now);
        app.reports.compute(status.taskId(), (task, earlier) -> report.orElse(null));
        app.until = app.reports.values().stream()
                .map(Report::until)
                .max(Comparator.naturalOrder())
                .orElse(now);
        return true;
    }

    private void noteObstacle(AppId id, TaskStatus status, boolean counts) {
        if (counts
                && status.state() == TaskState.TASK_STARTING
                && !status.message().isEmpty()) {
            obstacles.put(id, status);
        } else if (!obstacles.isEmpty()) {
            obstacles.computeIfPresent(id, (app, known) -> known.taskId().equals(status.taskId()) ? null : known);
        }
    }

    /** Returns what keeps an instance from starting, such as a missing secret. */
    Optional<String> obstacle(AppId id) {
        return Optional.ofNullable(obstacles.get(id))
                .map(status -> "An instance could not start: %.300s".formatted(status.message()));
    }

    /** Returns the time up to which an instance is known to be prepared. */
    Optional<Instant> until(AppId id) {
        return Optional.ofNullable(apps.get(id)).map(app -> app.until);
    }

    /** Returns the time that the app has spent in preparation since the last call. */
    Duration claim(AppId id, Instant now) {
        var app = apps.get(id);
        if (app == null) {
            return Duration.ZERO;
        }
        app.count(now);
        var time = app.unclaimed;
        app.unclaimed = Duration.ZERO;
        return time;
    }

    /** Returns when a deadline that stands still during a preparation is reached, if no further report arrives. */
    Instant postponed(AppId id, Instant deadline, Instant now) {
        return until(id)
                .filter(now::isBefore)
                .map(end -> deadline.plus(Duration.between(now, end)))
                .orElse(deadline);
    }

    /** Returns what an agent is doing for one of the app's instances. */
    Optional<String> explain(AppId id, Instant now) {
        return Optional.ofNullable(apps.get(id)).stream()
                .flatMap(app -> app.reports.values().stream())
                .filter(report -> now.isBefore(report.until))
                .findFirst()
                .map(report -> "An instance is being prepared: %.300s".formatted(report.message));
    }

    void remove(AppId id) {
        apps.remove(id);
        obstacles.remove(id);
    }
}
