package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.CheckInfo;
import io.moorage.api.HealthCheck;
import io.moorage.workload.json.Cursor;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An HTTP request that a new instance must pass before it serves. The agent runs it as the task's check.
 *
 * @param continuous whether an instance serves only while it passes; an extension of Marathon's check
 * @param failuresMax the failures in a row that make an instance unready; present only in the format {@code moorage: 1}
 */
public record ReadinessCheck(
        String name,
        Protocol protocol,
        String path,
        String portName,
        int intervalSeconds,
        int timeoutSeconds,
        List<Integer> readyStatuses,
        boolean preserveLastResponse,
        boolean continuous,
        Optional<Integer> failuresMax) {
    /** The failed checks in a row that stop an instance's traffic, unless its definition has another number. */
    public static final int FAILURES_TO_WITHDRAW = 3;

    private static final String FIELD = "readinessChecks";
    private static final String STATUSES = "httpStatusCodesForReady";
    private static final int STATUSES_MAX = 500;
    private static final Duration FIRST_ATTEMPT = Duration.ofSeconds(1);

    /** The scheme of the request. */
    public enum Protocol {
        HTTP,
        HTTPS
    }

    public ReadinessCheck {
        readyStatuses = List.copyOf(readyStatuses);
    }

    /** Returns the check of a task whose ports, in the order of their definitions, are given. */
    public CheckInfo toCheck(Networking networking, List<Integer> ports) {
        var check = new CheckInfo(
                new HealthCheck.Http(protocol.name().toLowerCase(Locale.ROOT), ports.get(portIndex(networking)), path),
                failuresMax.isPresent() ? Duration.ZERO : FIRST_ATTEMPT,
                Duration.ofSeconds(intervalSeconds),
                Duration.ofSeconds(timeoutSeconds),
                preserveLastResponse ? readyStatuses : List.of(),
                false,
                Optional.empty(),
                Optional.empty());
        return failuresMax
                .map(failures -> check.withQuickStart().withFailureThreshold(failures, readyStatuses))
                .orElse(continuous ? check.withFailureThreshold(FAILURES_TO_WITHDRAW, readyStatuses) : check);
    }

    private int portIndex(Networking networking) {
        return networking.ports().stream().map(Networking.Port::name).toList().indexOf(Optional.of(portName));
    }

    static Optional<ReadinessCheck> read(Cursor app, Networking networking) {
        var check = app.objects(FIELD, 1).stream().findFirst().map(given -> readOne(given, networking));
        if (check.isPresent() && !app.node().path("check").isEmpty()) {
            app.invalidAt(FIELD, "An app cannot have both 'check' and 'readinessChecks'. Remove one of them.");
        }
        return check;
    }

    private static ReadinessCheck readOne(Cursor given, Networking networking) {
        var check = new ReadinessCheck(
                given.text("name", "readinessCheck", AppLimits.NAME_LENGTH_MAX),
                given.choice("protocol", Protocol.class, Protocol.HTTP),
                given.text("path", "/", AppLimits.VALUE_LENGTH_MAX),
                given.text("portName", "http-api", AppLimits.NAME_LENGTH_MAX),
                given.integer("intervalSeconds", 30, 1, AppLimits.SECONDS_MAX),
                given.integer("timeoutSeconds", 10, 1, AppLimits.SECONDS_MAX),
                readStatuses(given),
                given.bool("preserveLastResponse", false),
                given.bool("continuous", false),
                Optional.empty());
        if (check.portIndex(networking) < 0) {
            given.invalidAt("portName", "The app has no port named '%s'.", check.portName);
        }
        if (check.timeoutSeconds >= check.intervalSeconds) {
            given.invalidAt("timeoutSeconds", "Must be less than intervalSeconds (%d).", check.intervalSeconds);
        }
        return check;
    }

    private static List<Integer> readStatuses(Cursor check) {
        if (!check.has(STATUSES)) {
            return List.of(200);
        }
        var statuses = check.array(STATUSES, STATUSES_MAX).stream()
                .map(status -> status.node().isInt() ? status.node().intValue() : 0)
                .toList();
        if (statuses.isEmpty() || statuses.stream().anyMatch(status -> status < 100 || status > 999)) {
            check.invalidAt(STATUSES, "Must list one or more HTTP status codes.");
        }
        return statuses;
    }

    void write(ObjectNode app) {
        var json = app.putArray(FIELD)
                .addObject()
                .put("name", name)
                .put("protocol", protocol.name())
                .put("path", path)
                .put("portName", portName)
                .put("intervalSeconds", intervalSeconds)
                .put("timeoutSeconds", timeoutSeconds)
                .put("preserveLastResponse", preserveLastResponse);
        readyStatuses.forEach(json.putArray(STATUSES)::add);
        if (continuous) {
            json.put("continuous", true);
        }
    }
}
