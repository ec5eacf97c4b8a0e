package io.moorage.cli.workload.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;
import java.util.Optional;

/** Submits a batch job or workflow for {@code moor run}. */
final class BatchRun implements Submission {
    private final BatchJobs jobs;
    private final RunRequest request;
    private final Verb verb;
    private final Definition definition;
    private Optional<String> never = Optional.empty();
    private BatchJob job;

    /** Whether the job was absent before the first attempt to submit it. An older job must not pass for the new one. */
    private Optional<Boolean> isNew = Optional.empty();

    BatchRun(BatchJobs jobs, RunRequest request) {
        this.jobs = jobs;
        this.request = request;
        verb = request.verb();
        definition = request.definition();
        job = new BatchJob(jobs, Json.object());
    }

    @Override
    public void validate() {
        var json = definition.json().deepCopy();
        if (json.path("after") instanceof ArrayNode after) {
            // These jobs do not exist yet, but will when this one is submitted.
            after.removeIf(id ->
                    request.siblings().containsKey(id.asText()) && !id.asText().equals(definition.id()));
        }
        send(json, true, false);
    }

    @Override
    public JsonNode preview() {
        validate();
        never = job.neverFits();
        var json = Json.object()
                .put("id", job.id())
                .put("tasks", job.count("tasks"))
                .put("fits", never.isEmpty());
        never.ifPresent(why -> json.put("whyNot", why));
        if (corrected().isEmpty()) {
            verb.say("+ " + job.id());
            verb.say(
                    job.steps().isEmpty()
                            ? "Would run %s, at most %d at a time."
                                    .formatted(
                                            tasks(),
                                            job.json()
                                                    .at("/definition/concurrency")
                                                    .asInt())
                            : "Would run up to %s in %s."
                                    .formatted(tasks(), Words.count(job.steps().size(), "step")));
        } else {
            json.set("corrected", job.json().path("corrected"));
            verb.say("~ %s\nWould correct: %s.".formatted(job.id(), corrected()));
        }
        never.ifPresent(why -> verb.say("Cannot be placed on any agent: " + why));
        return json;
    }

    @Override
    public boolean neverFits() {
        return never.isPresent();
    }

    @Override
    public void submit() {
        boolean mayBeCreated = isNew.orElse(false);
        isNew = isNew.or(() -> Optional.of(!jobs.exists(definition.id())));
        send(definition.json(), false, mayBeCreated);
        verb.say(
                corrected().isEmpty()
                        ? "Created %s: %s.".formatted(job.id(), tasks())
                        : "Corrected %s: %s.".formatted(job.id(), corrected()));
    }

    @Override
    public JsonNode await() throws InterruptedException {
        return job.follow(verb, request.options().detach(), request.options().timeout());
    }

    private void send(JsonNode json, boolean dryRun, boolean mayBeCreated) {
        Answer answer = mayBeCreated ? jobs.createAgain(json) : jobs.create(json, dryRun);
        if (answer.notFound()) {
            throw FailedException.refused(
                    "The master at %s cannot run batch jobs."
                            .formatted(jobs.master().address()),
                    "The batch framework is not running: /moorage/v1/batch is unavailable.",
                    "Check the plugins with 'moor plugin list', or run 'moor doctor'.");
        }
        if (answer.conflict() && json.has("steps")) {
            var correction = jobs.correct(definition.id(), json, dryRun);
            // The conflict may be with another role's job, or with the ID of a step.
            answer = correction.notFound() ? answer : correction;
        }
        Rejections.check(
                answer,
                definition,
                "Cannot submit the batch job in '%s'.".formatted(definition.file()),
                answer.conflict()
                        ? "Inspect the job with 'moor batch status ID', rerun failed tasks with 'moor batch retry "
                                + "ID', or remove it with 'moor batch cancel ID'."
                        : "Fix the file and retry.");
        job = new BatchJob(jobs, answer.json());
    }

    /** Returns the names of the steps that the last request corrected, or an empty text for a new job. */
    private String corrected() {
        return String.join(", ", Json.texts(job.json().path("corrected")));
    }

    private String tasks() {
        return Words.count(job.count("tasks"), "task");
    }
}
