package io.moorage.cli.workload.cron;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.kind.Listing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        var jobs = new CronJobs(master());
        name = jobs.withoutPrefix(name);
        if (name.isEmpty()) {
            Listing.print(
                    this,
                    List.of(CronJobs.listing("jobs", jobs.summaries())),
                    "No cron jobs. Create one with 'moor run FILE', using a file that has a \"schedule\".");
        } else if (wish.now) {
            report(jobs.runNow(name, parameters, arguments), "was triggered");
        } else if (!wish.backfill.isEmpty()) {
            backfill(jobs);
        } else if (wish.cancelBackfill) {
            report(jobs.cancelBackfill(name), "has no pending backfill now");
        } else if (wish.suspend) {
            report(jobs.setDisabled(name, true), "is suspended: pending runs are cancelled and running tasks continue");
        } else if (wish.resume) {
            report(jobs.setDisabled(name, false), "was resumed");
        } else if (wish.kill) {
            report(jobs.kill(name), "is being killed");
        } else if (wish.remove) {
            report(jobs.remove(name), "was removed");
        } else {
            jobs.get(name).printStatus(this);
        }
        return ExitCode.OK;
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

    private void backfill(CronJobs jobs) {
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
    }

    private void report(Answer change, String done) {
        change.orFail("Cannot update job '%s'.".formatted(name), "List the jobs with 'moor jobs'.");
        answer(Json.object().put("name", name));
        say("Job '%s' %s.".formatted(name, done));
    }
}
