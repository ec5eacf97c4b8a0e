package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.batch.Batches;
import io.moorage.cli.workload.batch.Job;
import io.moorage.cli.workload.batch.Progress;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.service.Cluster;
import java.util.Optional;
import java.util.Set;

/** What {@code run} does with a file that defines a batch job. */
final class BatchRun implements Submission {
    private final Verb verb;
    private final MasterClient master;
    private final Batches batches;
    private final Definition definition;
    private final Options options;
    /** The IDs of the file's batch jobs. */
    private final Set<String> siblings;

    private Optional<String> never = Optional.empty();
    private JsonNode response = Json.object();

    BatchRun(Verb verb, MasterClient master, Definition definition, Options options, Set<String> siblings) {
        this.verb = verb;
        this.master = master;
        this.definition = definition;
        this.options = options;
        this.siblings = siblings;
        batches = new Batches(master);
    }

    @Override
    public void validate() {
        dryRun();
    }

    @Override
    public boolean neverFits() {
        return never.isPresent();
    }

    @Override
    public JsonNode preview() {
        Answer answer = dryRun();
        var job = new Job(answer.json());
        never = whyNeverFits(master, job);
        var json = Json.object().put("id", job.id()).put("tasks", job.tasks()).put("fits", never.isEmpty());
        never.ifPresent(why -> json.put("whyNot", why));

        verb.say("+ %s".formatted(job.id()));
        if (job.steps().isEmpty()) {
            verb.say("Would run %s, at most %d at a time."
                    .formatted(
                            Words.count(job.tasks(), "task"),
                            job.json().at("/definition/concurrency").asInt()));
        } else {
            verb.say("Would run up to %s in %s."
                    .formatted(
                            Words.count(job.tasks(), "task"),
                            Words.count(job.steps().size(), "step")));
        }
        never.ifPresent(why -> verb.say("Cannot be placed on any agent: " + why));
        return json;
    }

    @Override
    public void submit() {
        response = ask(definition.json(), false).json();
        var job = new Job(response);
        verb.say("Created %s: %s.".formatted(job.id(), Words.count(job.tasks(), "task")));
    }

    @Override
    public JsonNode await() {
        var job = new Job(response);
        never = whySubmittedNeverFits(master, job);
        if (never.isPresent()) {
            throw FailedException.refused(
                    "The tasks of '%s' cannot be placed on any agent.".formatted(job.id()),
                    never.get(),
                    "Cancel the job ('moor batch cancel %s') and resubmit it with fewer resources, or add a larger agent."
                            .formatted(job.id()));
        }
        if (options.detach()) {
            verb.say("Check progress with 'moor batch status %s'.".formatted(job.id()));
            return response;
        }
        return report(verb, new Progress(batches, verb::say).until(job.id(), options.timeout()));
    }

    /** Like {@link #whyNeverFits}, but empty during a failover, which must not fail a job that has been accepted. */
    static Optional<String> whySubmittedNeverFits(MasterClient master, Job job) {
        try {
            return whyNeverFits(master, job);
        } catch (FailedException e) {
            if (e.exitCode() != ExitCode.UNREACHABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Returns why a task of the job, or of one of its steps, is too large for every agent. */
    private static Optional<String> whyNeverFits(MasterClient master, Job job) {
        var cluster = Cluster.read(master);
        return job.definitions().stream()
                .flatMap(step -> cluster
                        .neverFits(step)
                        .map(why -> step.has("name")
                                ? "Step '%s': %s".formatted(step.path("name").asText(), why)
                                : why)
                        .stream())
                .findFirst();
    }

    private Answer dryRun() {
        var json = definition.json().deepCopy();
        if (json.path("after") instanceof ArrayNode after) {
            // These jobs do not exist yet, but will when this one is submitted.
            after.removeIf(id -> siblings.contains(id.asText()) && !id.asText().equals(definition.id()));
        }
        return ask(json, true);
    }

    private Answer ask(JsonNode json, boolean dryRun) {
        Answer answer = batches.create(json, dryRun);
        if (answer.notFound()) {
            throw FailedException.refused(
                    "The master at %s cannot run batch jobs.".formatted(master.address()),
                    "The batch framework is not running: /moorage/v1/batch is unavailable.",
                    "Check the plugins with 'moor plugin list', or run 'moor doctor'.");
        }
        return Rejections.check(
                answer,
                definition,
                "Cannot submit the batch job in '%s'.".formatted(definition.file()),
                answer.conflict()
                        ? "Inspect the job with 'moor batch status ID', rerun failed tasks with 'moor batch retry "
                                + "ID', or remove it with 'moor batch cancel ID'."
                        : "Fix the file and retry.");
    }

    /** Tells how a job ended; a refusal if some of its tasks failed. */
    static ExitCode end(Verb verb, Job job) {
        verb.answer(report(verb, job));
        return ExitCode.OK;
    }

    private static JsonNode report(Verb verb, Job job) {
        if (job.failed() > 0) {
            var failed = job.steps().stream()
                    .filter(step -> step.failed() > 0)
                    .findFirst()
                    .orElse(job);
            throw FailedException.refused(
                    "%d of %s in '%s' failed.".formatted(job.failed(), Words.count(job.tasks(), "task"), job.id()),
                    job.lastFailures().isEmpty()
                            ? "Run 'moor batch results %s --failed' for details.".formatted(job.id())
                            : String.join("\n", job.lastFailures()),
                    "List failures with 'moor batch results %s --failed', read a task's output with 'moor batch logs %s INDEX', and rerun them with 'moor batch retry %s'."
                            .formatted(job.id(), failed.id(), job.id()));
        }

        verb.say("%s finished: %s succeeded.".formatted(job.id(), Words.count(job.succeeded(), "task")));
        return job.json();
    }
}
