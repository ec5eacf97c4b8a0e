package io.moorage.cli.workload.cron;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.explain.causes.PlacementPrinter;
import io.moorage.cli.migration.plan.Origin;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.TaskResources;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.batch.BatchJobs;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Revocability;
import io.moorage.cli.workload.kind.Workload;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A cron job with its history. */
record CronJob(CronJobs jobs, JsonNode json) implements Workload {
    @Override
    public String kind() {
        return jobs.name();
    }

    @Override
    public String id() {
        return json.path("name").asText();
    }

    @Override
    public String label() {
        return "job  " + id();
    }

    @Override
    public void describe(Verb verb) {
        printStatus(verb);
        verb.say("Resources per run: " + TaskResources.of(json).summary());
        Origin.of(json).ifPresent(origin -> verb.say("Imported from " + origin.source()));
    }

    @Override
    public List<Sandbox> sandboxes() {
        var batchJob = latestBatchJob();
        if (batchJob.isPresent()) {
            return batchJob.get().sandboxes();
        }
        return List.of(runs().findFirst()
                .map(this::sandbox)
                .orElseThrow(() -> FailedException.refused(
                        "No logs for job '%s'.".formatted(id()),
                        "The job has not run yet.",
                        "See its next run with 'moor jobs %s'.".formatted(id()))));
    }

    /** Returns only the latest run. */
    @Override
    public List<Sandbox> running() {
        return explained("running").isEmpty()
                ? List.of()
                : latestBatchJob().map(Workload::running).orElseGet(this::sandboxes);
    }

    /** Returns the latest run if it is a batch job. */
    private Optional<Workload> latestBatchJob() {
        return runs().findFirst()
                .flatMap(run -> run.optional("batchJob"))
                .map(JsonNode::asText)
                .<Workload>map(batchJob -> new BatchJobs(jobs.master())
                        .search(batchJob).stream()
                                .findFirst()
                                .orElseThrow(() -> FailedException.refused(
                                        "Cannot read the latest run of job '%s'.".formatted(id()),
                                        "Its batch job '%s' does not exist.".formatted(batchJob),
                                        "See its runs with 'moor jobs %s'.".formatted(id()))));
    }

    @Override
    public void explain(Verb verb, PlacementPrinter printer) {
        KindClient.named(jobs.master(), kind()).get(id()).explain(verb, printer);
    }

    @Override
    public boolean kill(Verb verb) {
        jobs.kill(id())
                .orFail(
                        "Cannot kill the tasks of job '%s'.".formatted(id()),
                        "Inspect the job with 'moor jobs %s'.".formatted(id()));
        verb.answer(Json.object().put("name", id()));
        verb.say("Stopping the tasks of job %1$s; its schedule stays active. To suspend it: moor jobs %1$s --suspend"
                .formatted(id()));
        return true;
    }

    @Override
    public void remove(Verb verb, boolean purge, boolean detach) {
        KindClient.named(jobs.master(), kind()).remove(verb, id(), purge);
    }

    @Override
    public String alternative(String command) {
        return switch (command) {
            case "restart" -> "Start a run with 'moor jobs %s --now'.".formatted(id());
            default -> "Change it with 'moor run FILE', or see the actions of 'moor jobs %s --help'.".formatted(id());
        };
    }

    /** Prints the job's state, upcoming runs and history. */
    void printStatus(Verb verb) {
        var causes = Causes.of(jobs.master(), kind(), id());
        verb.answer(causes.addTo(json));
        verb.say(id()
                + Revocability.of(json.path("moorage.explain"))
                        .map(": "::concat)
                        .orElse(""));
        causes.before(sentences()).forEach(sentence -> verb.say("  " + sentence));
        if (!nextSlots().isEmpty()) {
            verb.say("Next: " + String.join(", ", nextSlots()));
        }
        explained("history").forEach(entry -> verb.say("  " + line(entry)));
    }

    List<String> sentences() {
        return Json.texts(explained("sentences"));
    }

    List<String> nextSlots() {
        return Json.texts(explained("nextSlots"));
    }

    /** Finds a run that is active or in the history. */
    Optional<PlacedTask> task(String taskId) {
        return runs().filter(run -> run.path("taskId").asText().equals(taskId) && !run.has("batchJob"))
                .findFirst()
                .map(run -> PlacedTask.ended(
                        sandbox(run), run.path("outcome").asText("running").toLowerCase(Locale.ROOT)));
    }

    /** Returns the active runs and then the finished ones, each with the latest first. */
    private Stream<JsonNode> runs() {
        return Stream.concat(
                Json.elements(explained("running")).reversed().stream(),
                explained("history").valueStream().filter(entry -> entry.has("taskId")));
    }

    private Sandbox sandbox(JsonNode run) {
        return Sandbox.of(jobs.master(), explained("frameworkId").asText(), run);
    }

    private JsonNode explained(String field) {
        return json.path("moorage.explain").path(field);
    }

    private static String line(JsonNode entry) {
        var message = entry.path("message").asText();
        if (entry.has("missed")) {
            return "%s  missed %d: %s"
                    .formatted(entry.path("first").asText(), entry.path("count").asLong(), message);
        }
        if (entry.has("batchJob")) {
            return "%s  %s  batch job %s%s"
                    .formatted(
                            entry.path("due").asText(),
                            entry.path("outcome").asText().toLowerCase(Locale.ROOT),
                            entry.path("batchJob").asText(),
                            message.isEmpty() ? "" : ": " + message);
        }
        return "%s  %s%s%s  on %s, task %s%s"
                .formatted(
                        entry.path("due").asText(),
                        entry.path("outcome").asText().toLowerCase(Locale.ROOT),
                        exit(entry.path("exit")),
                        entry.has("evictions")
                                ? ", " + Words.count(entry.path("evictions").asInt(), "eviction")
                                : "",
                        entry.path("host").asText(),
                        entry.path("taskId").asText(),
                        entry.has("exit") || message.isEmpty() ? "" : ": " + message);
    }

    private static String exit(JsonNode exit) {
        if (exit.has("code")) {
            return ", code " + exit.path("code").asInt();
        }
        if (exit.has("signal")) {
            return ", signal " + exit.path("signal").asInt();
        }
        return exit.has("outOfMemory") ? ", out of memory" : "";
    }
}
