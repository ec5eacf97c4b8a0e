package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.workload.cron.Jobs;
import io.moorage.cli.workload.definition.Definition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The native format of cron jobs. */
record CronAdapter(AskingVerb verb, MasterClient master) implements KindAdapter {
    @Override
    public Submission submission(Definition definition, Submission.Options options, Map<String, Definition> siblings) {
        return new CronRun(verb, new Jobs(master), definition, siblings);
    }

    /** Ignores failures: the cron framework is optional, and {@code moor jobs} reports why it cannot be read. */
    @Override
    public Optional<Listing> list(Consumer<FailedException> failed) {
        var jobs = KindAdapter.orEmpty(new Jobs(master)::summary, ignored -> {});
        return Optional.of(new Listing("cronJobs", jobs, JobsVerb.table(jobs)));
    }

    @Override
    public List<WorkloadCommands> find(String id, boolean optional) {
        return new Jobs(master)
                .find(id).stream()
                        .<WorkloadCommands>map(job -> new CronCommands(verb, master, job))
                        .toList();
    }

    @Override
    public Optional<PlacedTask> findFinishedTask(String id) {
        return Jobs.nameIn(id)
                .flatMap(new Jobs(master)::find)
                .flatMap(job ->
                        job.run(id).map(run -> PlacedTask.ended(id, job.frameworkId(), run.agentId(), run.how())));
    }
}
