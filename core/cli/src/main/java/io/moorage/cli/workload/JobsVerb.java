package io.moorage.cli.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.explain.causes.Causes;
import io.moorage.cli.text.Table;
import io.moorage.cli.workload.cron.Job;
import io.moorage.cli.workload.cron.Jobs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "jobs",
        description = "List cron jobs, or show one job's upcoming runs, reasons for waiting and history.")
public final class JobsVerb extends AskingVerb {
    @Parameters(paramLabel = "NAME", arity = "0..1", description = "job name")
    private String name = "";

    @Option(
            names = "--param",
            paramLabel = "KEY=VALUE",
            description = "with --now: set an environment variable for this run")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(names = "--arguments", paramLabel = "TEXT", description = "with --now: append this to the command")
    private String arguments = "";

    @ArgGroup
    private Wish wish = new Wish();

    /** What is to be done with the job, if anything. */
    private static final class Wish {
        @Option(names = "--now", description = "run the job now")
        private boolean now;

        @Option(
                names = "--backfill",
                arity = "2",
                paramLabel = "FROM TO",
                hideParamSyntax = true,
                description = "run the past slots between two dates or times, both inclusive")
        private List<String> backfill = new ArrayList<>();

        @Option(names = "--cancel-backfill", description = "cancel the backfill runs that have not launched")
        private boolean cancelBackfill;

        @Option(names = "--suspend", description = "skip scheduled runs until the job is resumed")
        private boolean suspend;

        @Option(names = "--resume", description = "resume the job from its next scheduled run")
        private boolean resume;

        @Option(names = "--kill", description = "kill the job's running tasks")
        private boolean kill;

        @Option(names = "--rm", description = "remove the job and kill its running tasks")
        private boolean remove;
    }

    public JobsVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        checkUsage();
        var jobs = new Jobs(master());
        if (name.isEmpty()) {
            return list(jobs);
        }
        if (wish.now) {
            return change(jobs, (client, job) -> client.runNow(job, parameters, arguments), "was triggered");
        }
        if (!wish.backfill.isEmpty()) {
            return backfill(jobs);
        }
        if (wish.cancelBackfill) {
            return change(jobs, Jobs::cancelBackfill, "has no pending backfill now");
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

    private void checkUsage() {
        boolean input = !parameters.isEmpty() || !arguments.isEmpty();
        if (input && (!wish.now || name.isEmpty())) {
            throw FailedException.usage(
                    "Cannot pass parameters or arguments.",
                    "They apply only to a manual run.",
                    "Use 'moor jobs NAME --now --param KEY=VALUE'.");
        }
        if (wish.backfill.size() > 2 || (name.isEmpty() && (wish.cancelBackfill || !wish.backfill.isEmpty()))) {
            throw FailedException.usage(
                    "Cannot change a backfill.",
                    "It needs one job and at most one range.",
                    "Use 'moor jobs NAME --backfill FROM TO'.");
        }
    }

    private ExitCode backfill(Jobs jobs) {
        var range = jobs.backfill(name, wish.backfill.getFirst(), wish.backfill.getLast())
                .orFail("Cannot start the backfill.", "See the job with 'moor jobs %s'.".formatted(name))
                .json();
        answer(range);
        say("Backfilling job '%s' from %s to %s (slots: %d)."
                .formatted(
                        name,
                        range.path("from").asText(),
                        range.path("to").asText(),
                        range.path("slots").asInt()));
        return ExitCode.OK;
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
        say((Object) table(list));
        return ExitCode.OK;
    }

    static Table table(List<JsonNode> list) {
        var table = new Table("JOB", "LAST", "STATE", "NEXT", "SCHEDULE OR PARENTS");
        list.forEach(job -> table.row(
                job.path("name").asText(),
                job.path("status").asText(),
                state(job),
                job.at("/moorage.explain/nextSlots/0").asText("-"),
                job.path("parents").isEmpty()
                        ? job.path("schedule").asText()
                        : "after " + job.path("parents").toString()));
        return table;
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
        var causes = Causes.of(master(), "cron", job.name());
        answer(causes.addTo(job.json()));
        job.lines(causes).forEach(this::say);
        return ExitCode.OK;
    }
}
