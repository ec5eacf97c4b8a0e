package io.moorage.cli.workload.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.explain.causes.PlacementPrinter;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.TaskResources;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.Cluster;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Revocability;
import io.moorage.cli.workload.kind.Workload;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** A batch job, a workflow or one of its steps. */
record BatchJob(BatchJobs jobs, JsonNode json) implements Workload {
    @Override
    public String kind() {
        return jobs.name();
    }

    @Override
    public String id() {
        return json.path("id").asText();
    }

    @Override
    public String label() {
        return "batch job  " + id();
    }

    @Override
    public void describe(Verb verb) {
        printStatus(verb);
        if (steps().isEmpty()) {
            verb.say("Resources per task: "
                    + TaskResources.of(json.path("definition")).summary());
        }
    }

    @Override
    public List<Sandbox> sandboxes() {
        if (count("tasks") > LOG_TASKS_MAX) {
            throw FailedException.refused(
                    "'%s' has %d tasks, too many to show at once.".formatted(id(), count("tasks")),
                    "The limit is %d tasks.".formatted(LOG_TASKS_MAX),
                    "Show a single task with 'moor batch logs %s INDEX'.".formatted(id()));
        }
        return jobs.sandboxes(id(), Optional.empty());
    }

    @Override
    public boolean sharesSandboxes() {
        return json.at("/definition/reuse").asBoolean();
    }

    @Override
    public List<Sandbox> running() {
        return jobs.sandboxes(id(), Optional.of("live"));
    }

    @Override
    public void explain(Verb verb, PlacementPrinter printer) {
        KindClient.named(jobs.master(), kind()).get(id()).explain(verb, printer);
    }

    @Override
    public void remove(Verb verb, boolean purge, boolean detach) {
        KindClient.named(jobs.master(), kind()).remove(verb, id(), purge);
    }

    @Override
    public String alternative(String command) {
        return "Run 'moor batch --help' for the available actions.";
    }

    /** Prints the job's progress, reasons for waiting, steps and recent failures. */
    void printStatus(Verb verb) {
        var causes = Causes.of(jobs.master(), kind(), id());
        verb.answer(causes.addTo(json));
        verb.say("%s: %s\n  %s".formatted(id(), state(), progress()));
        (terminal() ? causes.notificationAfter(why()) : causes.before(why())).forEach(why -> verb.say("  " + why));
        if (!steps().isEmpty()) {
            verb.say(BatchJobs.table("STEP", steps()));
        }
        if (!lastFailures().isEmpty()) {
            verb.say("Recent failures:\n  " + String.join("\n  ", lastFailures()));
        }
    }

    /** Waits for a job that has just been submitted, and fails if one of its tasks does. */
    JsonNode follow(Verb verb, boolean detach, Duration timeout) throws InterruptedException {
        return follow(verb, submittedNeverFits(), detach, timeout);
    }

    JsonNode follow(Verb verb, Optional<String> neverFits, boolean detach, Duration timeout)
            throws InterruptedException {
        neverFits.ifPresent(why -> {
            throw FailedException.refused(
                    "The tasks of '%s' cannot be placed on any agent.".formatted(id()),
                    why,
                    "Cancel the job ('moor batch cancel %s') and resubmit it with fewer resources, or add a larger agent."
                            .formatted(id()));
        });
        if (detach) {
            verb.say("Check progress with 'moor batch status %s'.".formatted(id()));
            return json;
        }
        var job = new BatchFollower(jobs, id(), timeout, verb::say).await();
        if (job.count("failed") > 0) {
            throw job.failure("");
        }
        verb.say("%s finished: %s succeeded.".formatted(job.id(), Words.count(job.count("succeeded"), "task")));
        return job.json();
    }

    /** Reports the result of a job that had finished before it was submitted again. */
    JsonNode reportEarlier(Verb verb, boolean detach) {
        if (count("failed") > 0 && !detach) {
            throw failure(" in an earlier run%s. Nothing ran now".formatted(atEnd()));
        }
        verb.say("%s %s in an earlier run%s. To repeat it, first remove it with 'moor rm %s'."
                .formatted(id(), state(), atEnd(), id()));
        return json;
    }

    /** Returns a text such as {@code " at 2026-01-05T10:00:00Z"}, which is empty if the master reports no time. */
    String atEnd() {
        return Words.instant(json.path("endedAt").asText())
                .map(at -> " at " + at.truncatedTo(ChronoUnit.SECONDS))
                .orElse("");
    }

    private FailedException failure(String when) {
        var step = steps().stream().filter(one -> one.count("failed") > 0).findFirst();
        return FailedException.refused(
                "%d of %s in '%s' failed%s."
                        .formatted(count("failed"), Words.count(count("tasks"), "task"), id(), when),
                (lastFailures().isEmpty()
                                ? "Run 'moor batch results %s --failed' for details.".formatted(id())
                                : String.join("\n", lastFailures()))
                        + failedOutput(),
                "List failures with 'moor batch results %s --failed', read a task's output with 'moor batch logs %s INDEX', and rerun them with 'moor batch retry %s'.%s"
                        .formatted(
                                id(),
                                step.orElse(this).id(),
                                id(),
                                step.isEmpty()
                                        ? ""
                                        : " To correct a step, edit the definition and pass it to 'moor run'."));
    }

    /** The history has slots, but not their indexes. */
    String failedOutput() {
        if (json.at("/definition/reuse").asBoolean()) {
            return jobs.firstFailure(id()).lastLines();
        }
        var history = new PastTasks(jobs.master()).of(kind(), id()).with("failed", true);
        return history.latest(1).stream()
                .map(run -> history.sandbox(run).lastLines())
                .findFirst()
                .orElse("");
    }

    String state() {
        return json.path("state").asText();
    }

    boolean terminal() {
        return state().equals("succeeded") || state().equals("failed");
    }

    /** Returns the number of all {@code tasks}, or of those in one state. */
    int count(String field) {
        return json.path(field).asInt();
    }

    int done() {
        return count("succeeded") + count("failed") + count("skipped");
    }

    /** Returns the steps of a workflow, or nothing for a job. */
    List<BatchJob> steps() {
        return json.path("steps")
                .valueStream()
                .map(step -> new BatchJob(jobs, step))
                .toList();
    }

    /** Returns a text such as {@code about 8.0 s}, which is empty without an estimate. */
    String timeLeft() {
        var millis = (long) (json.path("secondsLeft").asDouble() * 1000);
        return json.has("secondsLeft") ? "about " + Words.duration(Duration.ofMillis(millis)) : "";
    }

    String progress() {
        var parts = new StringJoiner(", ").add("%d of %d done".formatted(done(), count("tasks")));
        Stream.of("failed", "skipped")
                .filter(state -> count(state) > 0)
                .forEach(state -> parts.add(count(state) + " " + state));
        var active = steps().stream()
                .filter(step -> step.count("live") > 0)
                .map(step -> step.json.path("name").asText())
                .toList();
        parts.add(count("live") + " active" + (active.isEmpty() ? "" : " in " + String.join(", ", active)));
        Revocability.of(json).ifPresent(parts::add);
        if (count("preemptions") > 0) {
            parts.add(Words.count(count("preemptions"), "preemption"));
        }
        double rate = json.path("tasksPerSecond").asDouble();
        if (rate > 0) {
            parts.add(Words.number(rate) + " per second");
        }
        return parts + (timeLeft().isEmpty() ? "" : ", %s left".formatted(timeLeft()));
    }

    List<String> why() {
        return Json.texts(json.path("why"));
    }

    /** Returns the messages of the most recent failures, the latest first. */
    List<String> lastFailures() {
        return json.path("lastFailures").findValuesAsText("sentence");
    }

    /** Returns why a task of the job, or of one of its steps, is too large for every agent. */
    Optional<String> neverFits() {
        var cluster = Cluster.read(jobs.master());
        var definition = json.path("definition");
        if (!definition.has("steps")) {
            return cluster.neverFits(definition);
        }
        var role = definition.path("role").asText("*");
        return definition
                .path("steps")
                .valueStream()
                .flatMap(step -> cluster
                        .neverFits(step.<ObjectNode>deepCopy().put("role", role))
                        .map(why -> "Step '%s': %s".formatted(step.path("name").asText(), why))
                        .stream())
                .findFirst();
    }

    /** Like {@link #neverFits}, but empty during a failover, which must not fail a job that has been accepted. */
    Optional<String> submittedNeverFits() {
        try {
            return neverFits();
        } catch (FailedException e) {
            if (e.exitCode() != ExitCode.UNREACHABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
