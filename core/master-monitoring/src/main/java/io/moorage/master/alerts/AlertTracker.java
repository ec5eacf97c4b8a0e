package io.moorage.master.alerts;

import io.moorage.api.tenancy.SharedLimit;
import io.moorage.engine.notice.Subject;
import io.moorage.master.alerts.Findings.Finding;
import io.moorage.protocol.api.AlertApi.ClusterAlert;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when a problem has started or ended. It counts elapsed time in memory, so a step of the clock has no effect,
 * and a new leader relies only on what it has seen itself.
 */
final class AlertTracker {
    /** Jobs and notifications share a limit of their own, so that they leave room for a service's outage. */
    private static final String RUNS = "runs";

    /** Each type of subject has its own limit, so that teams' workloads displace no other alert. Further problems wait for room. */
    private static final Map<String, Integer> OPEN_MAX =
            Map.of(Subject.Type.AGENT.label(), 1_000, Subject.Type.WORKLOAD.label(), 500, RUNS, 250);

    private static final int OTHER_OPEN_MAX = 100;

    /** The types of problem that report a past run, which waiting cannot undo. */
    private static final Set<String> RUN_TYPES = Set.of("failed", "skipped");

    // These are multiples of the delay.
    private static final int WARNING_DELAYS = 4;
    private static final int END_DELAYS = 2;
    private static final int END_DELAYS_MAX = 128;
    /** A new leader needs this long to run into a failing store or the like again. */
    private static final int INHERITED_END_DELAYS = 10;

    private static final int TITLE_LENGTH_MAX = 200;

    private final Duration delay;
    private final Map<String, History> histories = new HashMap<>();
    private Map<String, Finding> current = Map.of();
    private Duration checkedAt = Duration.ZERO;

    private static final class History {
        /** A short absence pauses this time without resetting it, so flapping hides nothing. */
        Duration present = Duration.ZERO;

        Duration critical = Duration.ZERO;
        Duration absent = Duration.ZERO;
        boolean suspected = true;
        boolean inherited = true;
        /** Grows each time the problem ends, so a flapping one soon stays open. */
        int endDelays = END_DELAYS;
    }

    AlertTracker(Duration delay) {
        this.delay = delay;
    }

    void observe(Findings findings, List<ClusterAlert> open, Duration elapsed) {
        // Nothing is known about the time in which this process was paused.
        var step = Collections.min(List.of(elapsed.minus(checkedAt), delay.dividedBy(2)));
        checkedAt = elapsed;

        current = new LinkedHashMap<>();
        findings.problems()
                .forEach(problem -> current.merge(problem.id(), problem, (one, other) -> one.critical() ? one : other));
        current.forEach((id, problem) -> {
            var history = history(id);
            history.inherited = false;
            history.present = history.present.plus(step);
            history.critical = problem.critical() ? history.critical.plus(step) : history.critical;
        });
        var suspected = new HashSet<>(current.keySet());
        open.stream().filter(findings.unknown()).forEach(alert -> suspected.add(alert.id()));
        histories.forEach((id, history) -> {
            history.absent = history.suspected || suspected.contains(id) ? Duration.ZERO : history.absent.plus(step);
            history.suspected = suspected.contains(id);
            if (lasted(history.absent, END_DELAYS)) {
                history.present = Duration.ZERO;
                history.critical = Duration.ZERO;
            }
        });
        histories.values().removeIf(history -> lasted(history.absent, 2 * END_DELAYS_MAX));
        open.forEach(alert -> history(alert.id()));
    }

    /** Returns the changes that are due. The caller must announce them. */
    List<AlertChange> takeChanges(List<ClusterAlert> open, Instant now) {
        var changes = new ArrayList<AlertChange>();
        var unannounced = new LinkedHashMap<>(current);
        var teamsByGroup = new HashMap<String, List<Optional<String>>>();
        for (var alert : open) {
            teamsByGroup
                    .computeIfAbsent(group(alert.subjectType(), alert.type()), any -> new ArrayList<>())
                    .add(Optional.ofNullable(current.get(alert.id())).flatMap(Finding::team));
            var history = history(alert.id());
            var problem = unannounced.remove(alert.id());
            if (lasted(history.absent, history.inherited ? INHERITED_END_DELAYS : history.endDelays)) {
                history.endDelays = Math.min(END_DELAYS_MAX, history.endDelays * 2);
                changes.add(new AlertChange(AlertChange.Event.ENDED, alert, ""));
            } else if (problem != null
                    && isCritical(problem, history)
                    && !alert.severity().equals(AlertChange.CRITICAL)) {
                changes.add(change(AlertChange.Event.ESCALATED, problem, alert.since()));
            }
        }
        for (var problem : unannounced.values()) {
            var history = history(problem.id());
            boolean due = isCritical(problem, history)
                    || lasted(history.present, RUN_TYPES.contains(problem.type()) ? 1 : WARNING_DELAYS);
            var group = group(problem.subject().type().label(), problem.type());
            var teams = teamsByGroup.computeIfAbsent(group, any -> new ArrayList<>());
            if (due && hasRoom(OPEN_MAX.getOrDefault(group, OTHER_OPEN_MAX), teams, problem.team())) {
                teams.add(problem.team());
                changes.add(change(
                        AlertChange.Event.STARTED,
                        problem,
                        now.minus(history.present)
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString()));
            }
        }
        return changes;
    }

    /** The limit includes the reserve for small teams. {@code open} has the team of each open alert. */
    private static boolean hasRoom(int max, List<Optional<String>> open, Optional<String> team) {
        return team.isEmpty()
                ? open.size() < max
                : new SharedLimit(max * 4L / 5, "alerts")
                        .admits(open.size(), 1, () -> Collections.frequency(open, team));
    }

    private static String group(String subjectType, String type) {
        boolean ofRuns = RUN_TYPES.contains(type) || type.equals("notification");
        return ofRuns && subjectType.equals(Subject.Type.WORKLOAD.label()) ? RUNS : subjectType;
    }

    private static AlertChange change(AlertChange.Event event, Finding problem, String since) {
        var alert = new ClusterAlert(
                problem.id(),
                problem.critical() ? AlertChange.CRITICAL : "warning",
                problem.type(),
                problem.subject().type().label(),
                problem.subject().id(),
                AlertBody.shorten(problem.title(), TITLE_LENGTH_MAX),
                since);
        return new AlertChange(event, alert, problem.message());
    }

    private boolean isCritical(Finding problem, History history) {
        return problem.critical() && lasted(history.critical, 1);
    }

    private boolean lasted(Duration time, int delays) {
        return time.compareTo(delay.multipliedBy(delays)) >= 0;
    }

    private History history(String id) {
        return histories.computeIfAbsent(id, absent -> new History());
    }
}
