package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.TaskResources;
import io.moorage.cli.workload.batch.Batches;
import io.moorage.cli.workload.batch.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The commands for a batch job. */
record BatchCommands(Verb verb, MasterClient master, Job job) implements WorkloadCommands {
    @Override
    public void describe() {
        var causes = Causes.of(master, "batch", id());
        verb.answer(causes.addTo(job.json()));
        job.lines(causes).forEach(verb::say);
        if (job.steps().isEmpty()) {
            verb.say("Resources per task: "
                    + TaskResources.of(job.json().path("definition")).summary());
        }
    }

    @Override
    public List<Sandbox> sandboxes() {
        if (job.tasks() > LOG_TASKS_MAX) {
            throw FailedException.refused(
                    "'%s' has %d tasks, too many to show at once.".formatted(job.id(), job.tasks()),
                    "The limit is %d tasks.".formatted(LOG_TASKS_MAX),
                    "Show a single task with 'moor batch logs %s INDEX'.".formatted(job.id()));
        }
        var batches = new Batches(master);
        var frameworkId = batches.frameworkId();
        var sandboxes = new ArrayList<Sandbox>();
        batches.results(
                job.id(),
                Optional.empty(),
                page -> page.stream()
                        .filter(result -> result.has("taskId") && result.has("agentId"))
                        .map(result -> new Sandbox(
                                master,
                                frameworkId,
                                result.path("taskId").asText(),
                                Optional.of(result.path("agentId").asText())))
                        .forEach(sandboxes::add));
        return sandboxes;
    }

    @Override
    public String id() {
        return job.id();
    }

    @Override
    public String label() {
        return "batch job  " + id();
    }

    @Override
    public String alternative() {
        return "Run 'moor batch --help' for the available actions.";
    }

    @Override
    public Sandbox execTarget(Function<String, FailedException> noTask) {
        throw noTask.apply("It is a batch job; specify one of its tasks.");
    }

    @Override
    public void kill() {
        throw FailedException.refused(
                "Cannot kill '%s'.".formatted(id()),
                "It is a batch job, so killed tasks would be retried.",
                "Cancel and delete the job with 'moor batch cancel %s'.".formatted(id()));
    }

    @Override
    public void remove(boolean purge) {
        KindCommands.remove(verb, KindClient.named(master, "batch"), job.id(), purge);
    }
}
