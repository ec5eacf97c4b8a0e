package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.definition.Definition;
import io.moorage.cli.workload.definition.Rejections;
import io.moorage.cli.workload.kind.Cluster;
import io.moorage.cli.workload.kind.FiniteWork;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;
import java.util.Optional;

/** Submits a batch job or workflow in the older syntax. */
public final class BatchRun implements Submission {
    static final String ROOT = "/moorage/v1/batch";

    private final MasterClient master;
    private final RunRequest request;
    private final Verb verb;
    private final Definition definition;
    private Optional<String> never = Optional.empty();
    private JsonNode job = Json.object();

    /** Whether the job was absent before the first attempt to submit it. An older job must not pass for the new one. */
    private Optional<Boolean> isNew = Optional.empty();

    BatchRun(MasterClient master, RunRequest request) {
        this.master = master;
        this.request = request;
        verb = request.verb();
        definition = request.definition();
    }

    /**
     * Returns why a task of a job, or of one of its steps, is too large for every agent. It is empty during a failover, which must not
     * fail a job that has been accepted.
     *
     * @param job a response of batch's routes, which has the definition in the older syntax
     */
    public static Optional<String> neverFits(MasterClient master, JsonNode job) {
        return neverFits(new Cluster(master), job.path("definition"));
    }

    private static Optional<String> neverFits(Cluster cluster, JsonNode definition) {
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

    @Override
    public boolean neverFits() {
        return never.isPresent();
    }

    @Override
    public void validate() {
        var json = definition.json().deepCopy();
        if (json.path("after") instanceof ArrayNode after) {
            // These jobs do not exist yet, but will when this one is submitted.
            after.removeIf(id ->
                    request.siblings().containsKey(id.asText()) && !id.asText().equals(definition.id()));
        }
        send(json, "?dryRun=true", "?dryRun=true");
    }

    @Override
    public JsonNode preview() {
        validate();
        never = neverFits(new Cluster(master), job.path("definition"));
        var json = Json.object()
                .put("id", id())
                .put("tasks", job.path("tasks").asInt())
                .put("fits", never.isEmpty());
        never.ifPresent(why -> json.put("whyNot", why));
        if (corrected().isEmpty()) {
            verb.say("+ " + id());
            verb.say(
                    job.path("steps").isEmpty()
                            ? "Would run %s, at most %d at a time."
                                    .formatted(
                                            tasks(),
                                            job.at("/definition/concurrency").asInt())
                            : "Would run up to %s in %s."
                                    .formatted(
                                            tasks(),
                                            Words.count(job.path("steps").size(), "step")));
        } else {
            json.set("corrected", job.path("corrected"));
            verb.say("~ %s\nWould correct: %s.".formatted(id(), corrected()));
        }
        never.ifPresent(why -> verb.say("Cannot be placed on any agent: " + why));
        return json;
    }

    @Override
    public void submit() {
        boolean mayBeCreated = isNew.orElse(false);
        isNew = isNew.or(() -> Optional.of(!exists()));
        send(definition.json(), mayBeCreated ? "?idempotent=true" : "", "");
        verb.say(
                corrected().isEmpty()
                        ? "Created %s: %s.".formatted(id(), tasks())
                        : "Corrected %s: %s.".formatted(id(), corrected()));
    }

    @Override
    public JsonNode await() throws InterruptedException {
        var kind = KindClient.at(master, definition.kindName());
        var options = request.options();
        return FiniteWork.follow(verb, kind, id(), neverFits(master, job), options.detach(), options.timeout())
                .map(report -> report.output(verb, "run"))
                .orElse(job);
    }

    private boolean exists() {
        var answer = master.get(path());
        if (answer.unavailable()) {
            answer.orFail("Cannot read batch job '%s'.".formatted(definition.id()), "Retry.");
        }
        return answer.ok();
    }

    private void send(JsonNode json, String createQuery, String correctQuery) {
        Answer answer = master.post(ROOT + createQuery, Optional.of(json));
        if (answer.notFound()) {
            throw FailedException.refused(
                    "The master at %s cannot run batch jobs.".formatted(master.address()),
                    "The batch framework is not running: /moorage/v1/batch is unavailable.",
                    "Check the plugins with 'moor plugin list', or run 'moor doctor'.");
        }
        if (answer.conflict() && json.has("steps")) {
            var correction = master.put(path() + correctQuery, json);
            // The conflict may be with another role's job, or with the ID of a step.
            answer = correction.notFound() ? answer : correction;
        }
        job = Rejections.check(
                        answer,
                        definition,
                        "Cannot submit the batch job in '%s'.".formatted(definition.file()),
                        answer.conflict()
                                ? "Inspect the job with 'moor batch status ID', rerun failed tasks with 'moor batch retry "
                                        + "ID', or remove it with 'moor batch cancel ID'."
                                : "Fix the file and retry.")
                .json();
    }

    private String path() {
        return ROOT + "/" + MasterClient.query(definition.id());
    }

    private String id() {
        return job.path("id").asText();
    }

    /** Returns the names of the steps that the last request corrected, or an empty text for a new job. */
    private String corrected() {
        return String.join(", ", Json.texts(job.path("corrected")));
    }

    private String tasks() {
        return Words.count(job.path("tasks").asInt(), "task");
    }
}
