package io.moorage.workload.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.TaskId;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A builder for the progress of a workload whose tasks are replaced by versions. The CLI follows it after {@code moor run}, {@code scale},
 * {@code restart} and {@code rollback}, and fails if the version does or tasks keep exiting.
 */
@Experimental(since = "0.6")
public final class Rollout {
    private final ObjectNode json = JsonText.object();

    /** How far the current version has come. */
    public enum Stage {
        IN_PROGRESS,
        /** The workload's own tasks work, but its deployment continues with other workloads. */
        OWN_STEP_DONE,
        /** All desired tasks work, and have the current version. */
        SETTLED,
        /** It waits for the user. */
        ON_HOLD,
        FAILED
    }

    /**
     * An exit that nobody asked for.
     *
     * @param result such as "exit code 1"
     * @param failure false if the task was allowed to finish, or the cluster has stopped it
     */
    public record Exit(
            TaskId task,
            String version,
            AgentId agent,
            String host,
            Instant at,
            String result,
            String message,
            boolean failure,
            boolean failedCheck) {}

    /**
     * One workload's part of a deployment.
     *
     * @param step such as "1/2"
     */
    public record Step(
            String workload,
            String deployment,
            String state,
            String step,
            String progress,
            Instant startedAt,
            Optional<Instant> deadline,
            Optional<String> failure) {

        ObjectNode toJson() {
            var json = JsonText.object()
                    .put("workload", workload)
                    .put("deployment", deployment)
                    .put("state", state)
                    .put("step", step)
                    .put("progress", progress)
                    .put("startedAt", startedAt.toString());
            deadline.ifPresent(at -> json.put("deadline", at.toString()));
            failure.ifPresent(text -> json.put("failure", text));
            return json;
        }
    }

    /**
     * Starts a report. The names of versions must sort in the order of their creation.
     *
     * @param configVersion the latest version that replaces tasks
     * @param result the line that ends a wait in this stage, or an empty string for the report's summary
     */
    public Rollout(String version, String configVersion, Stage stage, String result) {
        json.put("version", version)
                .put("configVersion", configVersion)
                .put("stage", stage.name())
                .put("result", result);
    }

    /** Sets how long the youngest task has been working. */
    public Rollout uptime(Duration shortest) {
        json.put("uptimeMillis", shortest.toMillis());
        return this;
    }

    /** Reports that the new tasks are being watched, for a limited time. The CLI prints the sentence, and does not time out meanwhile. */
    public Rollout watching(String sentence) {
        json.put("watching", sentence);
        return this;
    }

    /** Reports a version that has recently failed. If it is not the current one, it is being rolled back. */
    public Rollout failed(String version, String message) {
        json.putObject("failure").put("version", version).put("message", message);
        return this;
    }

    /** Marks a workload that has worked before. Names the version to return to if the current one has not worked yet. */
    public Rollout workedBefore(Optional<String> rollbackVersion) {
        json.put("workedBefore", true);
        rollbackVersion.ifPresent(name -> json.put("rollbackVersion", name));
        return this;
    }

    /** Marks a workload that has stopped its tasks until it is needed. Its logs are then those of the last of them. */
    public Rollout asleep() {
        json.put("asleep", true);
        return this;
    }

    /** Adds the scheduler's sentences on why tasks are missing, and those of them that are about failing checks. */
    public Rollout reasons(List<String> all, List<String> failingChecks) {
        all.forEach(json.putArray("reasons")::add);
        failingChecks.forEach(json.putArray("failingChecks")::add);
        return this;
    }

    /**
     * Adds a recent exit. Add the latest first.
     *
     * @param reason the one of {@link #reasons} that would report it
     */
    public Rollout exit(Exit exit, String reason) {
        json.withArrayProperty("exits")
                .addObject()
                .put("id", exit.task().value())
                .put("version", exit.version())
                .put("agentId", exit.agent().value())
                .put("host", exit.host())
                .put("at", exit.at().toString())
                .put("result", exit.result())
                .put("message", exit.message())
                .put("failure", exit.failure())
                .put("failedCheck", exit.failedCheck())
                .put("reason", reason);
        return this;
    }

    ObjectNode toJson() {
        return json;
    }
}
