package io.moorage.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.batch.Batches;
import io.moorage.cli.batch.Job;
import io.moorage.cli.batch.Progress;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.service.Cluster;
import io.moorage.cli.text.Words;
import java.time.Duration;
import java.util.Optional;

/** What {@code run} does with a file that defines a batch job. */
final class BatchRun {
    private final Verb verb;
    private final MasterClient master;
    private final Batches batches;
    private final String file;

    BatchRun(Verb verb, MasterClient master, String file) {
        this.verb = verb;
        this.master = master;
        this.file = file;
        batches = new Batches(master);
    }

    /** Whether a definition is one of those. */
    static boolean takes(JsonNode definition) {
        return definition.has("tasks") || definition.has("array");
    }

    ExitCode dryRun(JsonNode definition) {
        Answer answer = ask(definition, true);
        Optional<String> never = Cluster.read(master).neverFits(answer.json().path("definition"));
        var job = new Job(answer.json());
        var json = Json.object().put("id", job.id()).put("tasks", job.tasks()).put("fits", never.isEmpty());
        never.ifPresent(why -> json.put("whyNot", why));
        verb.answer(json);
        verb.say("+ %s".formatted(job.id()));
        verb.say("Would run %s, at most %d at a time."
                .formatted(
                        Words.count(job.tasks(), "task"),
                        job.json().at("/definition/concurrency").asInt()));
        never.ifPresent(why -> verb.say("Cannot be placed on any agent: " + why));
        return ExitCode.OK;
    }

    ExitCode start(JsonNode definition, boolean detach, Duration patience) {
        Answer answer = ask(definition, false);
        var job = new Job(answer.json());
        verb.say("Created %s: %s.".formatted(job.id(), Words.count(job.tasks(), "task")));
        Optional<String> never = Cluster.read(master).neverFits(answer.json().path("definition"));
        if (never.isPresent()) {
            throw FailedException.refused(
                    "The tasks of '%s' cannot be placed on any agent.".formatted(job.id()),
                    never.get(),
                    "Cancel the job ('moor batch cancel %s') and resubmit it with fewer resources, or add a larger agent."
                            .formatted(job.id()));
        }
        if (detach) {
            verb.answer(answer.json());
            verb.say("Check progress with 'moor batch status %s'.".formatted(job.id()));
            return ExitCode.OK;
        }
        return end(verb, new Progress(batches, verb::say).until(job.id(), patience));
    }

    private Answer ask(JsonNode definition, boolean dryRun) {
        Answer answer = batches.create(definition, dryRun);
        if (answer.notFound()) {
            throw FailedException.refused(
                    "The master at %s cannot run batch jobs.".formatted(master.address()),
                    "The batch framework is not running: /moorage/v1/batch is unavailable.",
                    "Check the plugins with 'moor plugin list', or run 'moor doctor'.");
        }
        return answer.orFail(
                "Cannot submit the batch job in '%s'.".formatted(file),
                answer.conflict()
                        ? "Inspect the job with 'moor batch status ID', rerun failed tasks with 'moor batch retry "
                                + "ID', or remove it with 'moor batch cancel ID'."
                        : "Fix the file and retry.");
    }

    /** Tells how a job ended; a refusal if some of its tasks failed. */
    static ExitCode end(Verb verb, Job job) {
        if (job.failed() > 0) {
            throw FailedException.refused(
                    "%d of %s in '%s' failed.".formatted(job.failed(), Words.count(job.tasks(), "task"), job.id()),
                    job.lastFailures().isEmpty()
                            ? "Run 'moor batch results %s --failed' for details.".formatted(job.id())
                            : String.join("\n", job.lastFailures()),
                    "List failures with 'moor batch results %s --failed', read a task's output with 'moor batch logs %s INDEX', and rerun them with 'moor batch retry %s'."
                            .formatted(job.id(), job.id(), job.id()));
        }
        verb.answer(job.json());
        verb.say("%s finished: %s succeeded.".formatted(job.id(), Words.count(job.tasks(), "task")));
        return ExitCode.OK;
    }
}
