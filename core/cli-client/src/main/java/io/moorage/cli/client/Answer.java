package io.moorage.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Collectors;

/** What a master answered. */
public record Answer(String request, int status, JsonNode json, String text) {
    private static final int ERROR_MIN = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int LOCKED = 423;
    private static final int UNAVAILABLE = 503;

    public boolean ok() {
        return status < ERROR_MIN;
    }

    /** Returns whether the request's content was rejected. */
    public boolean invalid() {
        return status == 400 || status == 422;
    }

    public boolean forbidden() {
        return status == FORBIDDEN;
    }

    public boolean notFound() {
        return status == NOT_FOUND;
    }

    public boolean conflict() {
        return status == CONFLICT;
    }

    public boolean unavailable() {
        return status >= UNAVAILABLE - 1 && status <= UNAVAILABLE + 1;
    }

    /** This answer, or the end of the verb with the master's own reason. */
    public Answer orFail(String what, String remedy) {
        if (ok()) {
            return this;
        }
        if (status == UNAUTHORIZED) {
            throw FailedException.denied(
                    "Cannot authenticate to the master.",
                    json.path("cause")
                            .asText(
                                    "Authentication required: no token was sent, or it has expired, was revoked or is for another cluster."),
                    "With single sign-on, run 'moor login'. On a master's host, run 'moor token create NAME --admin --save'. Elsewhere, set MOOR_TOKEN to a token from an operator.");
        }
        if (forbidden()) {
            throw FailedException.denied(what, reason(), remedy);
        }
        if (unavailable() && json.has("agentState")) {
            // An agent that has only just disconnected is probably restarting.
            throw new FailedException(
                    json.path("agentState").asText().equals("unreachable") ? ExitCode.REFUSED : ExitCode.UNREACHABLE,
                    what,
                    reason(),
                    "Check the host, and retry when 'moor agents' shows it as connected.");
        }
        if (unavailable()) {
            throw new FailedException(
                    ExitCode.UNREACHABLE,
                    what,
                    "The master is not ready for this request: " + reason(),
                    "Retry in a moment, or run 'moor doctor' to see what the master is waiting for.");
        }
        throw FailedException.refused(what, reason(), status == LOCKED ? "Retry after the hold has ended." : remedy);
    }

    /** Why, in the master's words. */
    public String reason() {
        var locking = json.path("deployments").findValuesAsText("id");
        if (conflict() && !locking.isEmpty()) {
            // Marathon's message names a query parameter and a placeholder.
            return "The service is locked by deployment '%s', which is still in progress. --force overrides it."
                    .formatted(String.join("', '", locking));
        }
        String message = json.path("message").asText(json.path("error").asText(""));
        String details = json.path("details").isTextual()
                ? json.path("details").asText()
                : Json.elements(json.path("details")).stream()
                        .map(Answer::detail)
                        .collect(Collectors.joining("; "));
        if (message.isEmpty()) {
            message = json.isObject() || text.isBlank() || text.startsWith("<") ? "" : text.strip();
        }
        if (message.isEmpty()) {
            message = "%s returned status %d".formatted(request, status);
        }
        return sentence(details.isEmpty() ? message : message + ": " + details);
    }

    private static String detail(JsonNode detail) {
        String errors = Json.elements(detail.path("errors")).stream()
                .map(JsonNode::asText)
                .collect(Collectors.joining(", "));
        String path = detail.path("path").asText("");
        return path.isEmpty() || "/".equals(path) ? errors : path + " " + errors;
    }

    private static String sentence(String text) {
        return text.endsWith(".") || text.endsWith("'") && text.contains(".'") ? text : text + ".";
    }
}
