package io.moorage.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.cron.Job;
import io.moorage.cli.cron.Jobs;
import io.moorage.cli.text.Table;
import java.util.function.BiFunction;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "jobs",
        description = "List cron jobs, or show one job's upcoming runs, reasons for waiting and history.")
final class JobsVerb extends AskingVerb {
    @Parameters(paramLabel = "NAME", arity = "0..1", description = "job name")
    private String name = "";

    @ArgGroup
    private Wish wish = new Wish();

    /** What is to be done with the job, if anything. */
    private static final class Wish {
        @Option(names = "--now", description = "run the job now")
        private boolean now;

        @Option(names = "--suspend", description = "skip scheduled runs until the job is resumed")
        private boolean suspend;

        @Option(names = "--resume", description = "resume the job from its next scheduled run")
        private boolean resume;

        @Option(names = "--kill", description = "kill the job's running tasks")
        private boolean kill;

        @Option(names = "--rm", description = "remove the job and kill its running tasks")
        private boolean remove;
    }

    JobsVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() {
        var jobs = new Jobs(master());
        if (name.isEmpty()) {
            return list(jobs);
        }
        if (wish.now) {
            return change(jobs, Jobs::runNow, "was triggered");
        }
        if (wish.suspend) {
            return change(jobs, Jobs::suspend, "is suspended: pending runs are cancelled and running tasks continue");
        }
        if (wish.resume) {
            return change(jobs, Jobs::resume, "was resumed");
        }
        if (wish.kill) {
            return change(jobs, Jobs::kill, "is being killed");
        }
        return wish.remove ? change(jobs, Jobs::remove, "was removed") : show(jobs.get(name));
    }

    private ExitCode change(Jobs jobs, BiFunction<Jobs, String, Answer> change, String done) {
        change.apply(jobs, name).orFail("Cannot update job '%s'.".formatted(name), "List the jobs with 'moor jobs'.");
        answer(Json.object().put("name", name));
        say("Job '%s' %s.".formatted(name, done));
        return ExitCode.OK;
    }

    private ExitCode list(Jobs jobs) {
        var list = jobs.summary();
        var json = Json.object();
        var array = json.putArray("jobs");
        list.forEach(array::add);
        answer(json);
        if (list.isEmpty()) {
            say("No cron jobs. Create one with 'moor run FILE', using a file that has a \"schedule\".");
            return ExitCode.OK;
        }
        var table = new Table("JOB", "LAST", "STATE", "NEXT", "SCHEDULE OR PARENTS");
        list.forEach(job -> table.row(
                job.path("name").asText(),
                job.path("status").asText(),
                state(job),
                job.at("/moorage.explain/nextSlots/0").asText("-"),
                job.path("parents").isEmpty()
                        ? job.path("schedule").asText()
                        : "after " + job.path("parents").toString()));
        say((Object) table);
        return ExitCode.OK;
    }

    private static String state(JsonNode job) {
        if (job.at("/moorage.explain/finished").asBoolean()
                && job.path("state").asText().equals("idle")) {
            return "finished";
        }
        return job.path("disabled").asBoolean()
                ? "suspended"
                : job.path("state").asText();
    }

    private ExitCode show(Job job) {
        answer(job.json());
        job.lines().forEach(this::say);
        return ExitCode.OK;
    }
}
