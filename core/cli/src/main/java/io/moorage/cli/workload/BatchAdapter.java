package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.workload.batch.Batches;
import io.moorage.cli.workload.batch.Job;
import io.moorage.cli.workload.definition.Definition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The native format of batch jobs. */
record BatchAdapter(AskingVerb verb, MasterClient master) implements KindAdapter {
    @Override
    public Submission submission(Definition definition, Submission.Options options, Map<String, Definition> siblings) {
        return new BatchRun(verb, master, definition, options, siblings.keySet());
    }

    @Override
    public Optional<Listing> list(Consumer<FailedException> failed) {
        var jobs = KindAdapter.orEmpty(new Batches(master)::jobs, failed);
        return Optional.of(new Listing("jobs", jobs.stream().map(Job::json).toList(), BatchVerb.table(jobs)));
    }

    @Override
    public List<WorkloadCommands> find(String id, boolean optional) {
        return id.contains("/")
                ? List.of()
                : new Batches(master)
                        .find(id).stream()
                                .<WorkloadCommands>map(job -> new BatchCommands(verb, master, job))
                                .toList();
    }

    @Override
    public Optional<PlacedTask> findFinishedTask(String id) {
        var batches = new Batches(master);
        return batches.resultOf(id)
                .map(result -> PlacedTask.ended(
                        id,
                        batches.frameworkId(),
                        result.path("agentId").asText(),
                        result.path("state").asText()));
    }
}
