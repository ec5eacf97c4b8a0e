package io.moorage.cli.workload.kind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Words;
import java.time.Duration;

/** Follows one run of an action until it ends. A change in the workload's report counts as progress too. */
final class RunFollower extends Follower<JsonNode> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Actions actions;
    private final JsonNode started;
    private String report = "";
    private String previousReport = "";

    RunFollower(Verb verb, Actions actions, JsonNode started, Duration timeout) {
        super(actions.kind().master(), actions.kind().name(), actions.id(), timeout, verb::say);
        this.actions = actions;
        this.started = started;
    }

    @Override
    protected JsonNode read() {
        report = actions.kind().find(id).map(WorkloadReport::progress).orElse("");
        return Json.elements(actions.declared().path("runs")).stream()
                .filter(run -> run.path("run").asLong() == started.path("run").asLong())
                .findFirst()
                .<JsonNode>map(run -> ((ObjectNode) started.deepCopy()).setAll((ObjectNode) run))
                .orElseThrow(() -> failure("Cannot follow", "Newer runs have replaced its record."));
    }

    @Override
    protected Step update(JsonNode run, Duration idle) {
        if (!Actions.isRunning(run)) {
            return Step.DONE;
        }
        boolean changed = printProgress(run.path("message").asText()) || !report.equals(previousReport);
        previousReport = report;
        printCauses(false);
        return changed ? Step.PROGRESS : Step.IDLE;
    }

    @Override
    protected FailedException timedOut(JsonNode run) {
        return failure(
                "Timed out waiting for",
                "It continues, but has made no progress for %s: %s"
                        .formatted(Words.duration(timeout), run.path("message").asText()));
    }

    @Override
    protected void pause() throws InterruptedException {
        Thread.sleep(POLL_INTERVAL);
    }

    private FailedException failure(String what, String why) {
        var workload = actions.kind().reference(id);
        return FailedException.refused(
                "%s '%s' on '%s'.".formatted(what, started.path("action").asText(), workload),
                why,
                "Inspect it with 'moor describe %s'.".formatted(workload));
    }
}
