package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.TaskResources;
import io.moorage.cli.workload.cron.Job;
import io.moorage.cli.workload.cron.Jobs;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The commands for a cron job. */
record CronCommands(Verb verb, MasterClient master, Job job) implements WorkloadCommands {
    @Override
    public void describe() {
        var causes = Causes.of(master, "cron", id());
        verb.answer(causes.addTo(job.json()));
        job.lines(causes).forEach(verb::say);
        verb.say("Resources per run: " + TaskResources.of(job.json()).summary());
    }

    @Override
    public List<Sandbox> sandboxes() {
        return job.newestRun()
                .map(run -> new Sandbox(master, job.frameworkId(), run.taskId(), Optional.of(run.agentId())))
                .map(List::of)
                .orElseThrow(() -> FailedException.refused(
                        "No logs for job '%s'.".formatted(job.name()),
                        "The job has not run yet.",
                        "See its next run with 'moor jobs %s'.".formatted(job.name())));
    }

    @Override
    public String id() {
        return job.name();
    }

    @Override
    public String label() {
        return "job  " + id();
    }

    @Override
    public String alternative() {
        return "Run 'moor jobs %s --help' for the available actions.".formatted(id());
    }

    @Override
    public Sandbox execTarget(Function<String, FailedException> noTask) {
        if (job.newestRun().isEmpty()) {
            throw noTask.apply("The job has not run yet.");
        }
        return sandboxes().getFirst();
    }

    @Override
    public void kill() {
        new Jobs(master)
                .kill(id())
                .orFail(
                        "Cannot kill the tasks of job '%s'.".formatted(id()),
                        "Inspect the job with 'moor jobs %s'.".formatted(id()));
        verb.answer(Json.object().put("name", id()));
        verb.say("Stopping the tasks of job %s; its schedule stays active. To suspend it: moor jobs %s --suspend"
                .formatted(id(), id()));
    }

    @Override
    public void remove(boolean purge) {
        KindCommands.remove(verb, KindClient.named(master, "cron"), job.name(), purge);
    }
}
