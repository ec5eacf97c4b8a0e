package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import java.util.List;

/**
 * One release in the report of an application.
 *
 * @param json is a missing node until the master has taken up the submission, and if that needed no release
 */
public record Release(WorkloadReport application, JsonNode json) {
    public static final String KIND = "application";

    /** Returns the ID in {@code ID} or {@code application:ID}. */
    public static String applicationId(String reference) {
        return reference.replaceFirst("^" + KIND + ":", "");
    }

    public static Release of(WorkloadReport application, long submission) {
        return new Release(
                application,
                application
                        .json()
                        .at("/status/releases")
                        .valueStream()
                        .filter(release -> release.path("submission").asLong() == submission)
                        .findFirst()
                        .orElse(MissingNode.getInstance()));
    }

    /** Returns whether the phase is one of these, which are separated by {@code |}. */
    public boolean isAt(String phases) {
        return json.path("phase").asText().matches(phases);
    }

    public boolean hasEnded() {
        return isAt("SUCCEEDED|FAILED|ROLLED_BACK|REPLACED");
    }

    public boolean isInProgress() {
        return !json.isMissingNode() && !hasEnded();
    }

    /** Returns whether a build or an earlier release holds back all parts. */
    public boolean waitsForJob() {
        return isAt("WAITING|READING|PREPARING")
                && children().stream()
                        .anyMatch(child -> WorkloadReport.stateOf(child).equals("running"));
    }

    boolean isOnHold() {
        return json.path("onHold").asBoolean();
    }

    String message() {
        return json.path("message").asText();
    }

    /** Returns the parts, and the jobs that prepare them. */
    public List<JsonNode> children() {
        return Json.elements(application.json().path("children"));
    }

    String name() {
        return "Release %s of %s".formatted(json.path("number").asText(), application.label());
    }

    /** Fails with the cause and the last output of the task at fault, unless the release has succeeded or waits for the user. */
    public void requireSuccess() {
        if (json.isMissingNode() && application.state().equals("failed")) {
            throw FailedException.refused(
                    "%s is unchanged, but has failed.".formatted(application.label()),
                    application.json().path("message").asText(),
                    "Inspect it with 'moor describe %s'.".formatted(application.label()));
        }
        if (!hasEnded() || isAt("SUCCEEDED")) {
            return;
        }
        var outcome = isAt("REPLACED") ? "was replaced" : isAt("ROLLED_BACK") ? "failed and was rolled back" : "failed";
        throw FailedException.refused(
                "%s %s.".formatted(name(), outcome),
                message()
                        + json.optional("failedTask")
                                .map(task -> application.sandbox(task).lastLines())
                                .orElse(""),
                isAt("REPLACED")
                        ? "List the releases with 'moor history %s'.".formatted(application.label())
                        : "Read the output with 'moor logs %s --all-streams'. Fix the error and retry."
                                .formatted(json.path("failedPart").asText(application.label())));
    }

    /** Returns the last line of a command that has followed a release without a failure. */
    public String result() {
        if (json.isMissingNode()) {
            return "%s is unchanged.".formatted(application.label());
        }
        return hasEnded()
                ? "%s succeeded. %s".formatted(name(), message()).strip()
                : "%s is on hold: %s".formatted(name(), message());
    }
}
