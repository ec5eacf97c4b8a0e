package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;

/** The actions that a kind declares for one workload. {@code restart}, {@code kill}, {@code pause} and {@code rollback} are among them. */
public record Actions(KindClient kind, String id) {
    /** The field of an action's output with the task in which the user's session continues. */
    static final String SESSION_TASK = "sessionTask";

    /** Returns the actions of a workload, or fails if none has the name of this command. */
    public static Actions supporting(MasterClient master, Workload workload, String command) {
        if (!(workload instanceof SingleTask)) {
            var actions = new Actions(
                    workload instanceof WorkloadReport report
                            ? report.client()
                            : KindClient.named(master, workload.kind()),
                    workload.id());
            if (actions.declared()
                    .path("actions")
                    .valueStream()
                    .anyMatch(action -> action.path("name").asText().equals(command))) {
                return actions;
            }
        }
        throw workload.unsupported(command);
    }

    /** Returns the declarations. With an empty ID, they are those of the kind. */
    public JsonNode declared() {
        return kind.view(id, "actions")
                .orFail(
                        "Cannot list the actions of '%s'.".formatted(id.isEmpty() ? kind.name() : kind.reference(id)),
                        "List the workloads with 'moor ps'.")
                .json();
    }

    /** Starts an action, and follows it to its end unless the options detach. Fails if the action does. */
    public void run(Verb verb, String name, JsonNode arguments, ChangeOptions options, boolean confirmed)
            throws InterruptedException {
        verb.answer(perform(verb, name, arguments, options, confirmed));
    }

    /** Does the same, and returns the JSON output instead of printing it. */
    public JsonNode perform(Verb verb, String name, JsonNode arguments, ChangeOptions options, boolean confirmed)
            throws InterruptedException {
        var failure = "Cannot run '%s' on '%s'.".formatted(name, kind.reference(id));
        var remedy = "Inspect it with 'moor describe %s'.".formatted(kind.reference(id));
        var query = "action=%s&force=%b&confirm=%b".formatted(MasterClient.query(name), options.force(), confirmed);
        var answer = kind.post(id, query, arguments);
        var run = answer.orFail(failure, kind.remedy(answer, id)).json();
        if (isRunning(run) && !options.detach()) {
            run = new RunFollower(verb, this, run, options.timeout()).await();
        }
        if (run.path("state").asText().equals("FAILED")) {
            throw FailedException.refused(failure, run.path("message").asText(), remedy);
        }
        var output = run.path("output");
        if (output.has("id") && output.has("submission") && !options.detach()) {
            if (!kind.name().equals(Release.KIND)) {
                ReportFollower.awaitReady(verb, kind, output.get("id").asText(), options.timeout());
                return run;
            }
            var release = new ReleaseFollower(
                            verb,
                            kind,
                            output.get("id").asText(),
                            output.get("submission").asLong(),
                            options,
                            any -> {})
                    .await();
            release.requireSuccess();
            verb.say(release.result());
            ((ObjectNode) run).set("release", release.json());
            return run;
        }
        if (output.has(SESSION_TASK)) {
            return run;
        }
        var message = run.path("message").asText();
        verb.say(id.startsWith("/") && message.contains(id) ? message : kind.reference(id) + ": " + message);
        return run;
    }

    static boolean isRunning(JsonNode run) {
        return run.path("state").asText().equals("RUNNING");
    }
}
