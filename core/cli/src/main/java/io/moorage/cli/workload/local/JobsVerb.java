package io.moorage.cli.workload.local;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Revocability;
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

    public JobsVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        checkUsage();
        var kind = KindClient.at(master(), "cron");
        var commands = new KindCommands(this, kind);
        name = commands.withoutPrefix(name);
        if (name.isEmpty()) {
            commands.list(
                    "cronJobs", "No cron jobs. Create one with 'moor run FILE', using a file that has a \"schedule\".");
        } else if (wish.now) {
            var input = Json.object();
            if (!arguments.isEmpty()) {
                input.put("arguments", arguments);
            }
            parameters.forEach(
                    (key, value) -> input.withObjectProperty("parameters").put(key, value));
            report(kind.act(name, "run", input), "was triggered");
        } else if (!wish.backfill.isEmpty()) {
            backfill(kind);
        } else if (wish.cancelBackfill) {
            report(kind.act(name, "cancel-backfill", Json.object()), "has no pending backfill now");
        } else if (wish.suspend) {
            setPaused(kind, true, "is suspended: pending runs are cancelled and running tasks continue");
        } else if (wish.resume) {
            setPaused(kind, false, "was resumed");
        } else if (wish.kill) {
            report(kind.act(name, "kill", Json.object()), "is being killed");
        } else if (wish.remove) {
            report(kind.delete(name), "was removed");
        } else {
            show(commands);
        }
        return ExitCode.OK;
    }

    private void show(KindCommands commands) {
        var job = commands.kind()
                .find(name)
                .orElseThrow(() -> FailedException.refused(
                        "Job '%s' not found.".formatted(name),
                        "The job does not exist, or the cron framework is not running.",
                        "List the jobs with 'moor jobs'."));
        var status = job.json().path("status");
        commands.printStatus(
                job,
                job.id() + Revocability.of(status).map(": "::concat).orElse(""),
                Json.texts(status.path("sentences")));
    }

    /** Unlike the actions, the flags accept a job that is in the wanted state already. */
    private void setPaused(KindClient kind, boolean paused, String done) {
        var answer = kind.act(name, paused ? "pause" : "resume", Json.object());
        if (answer.conflict() && kind.get(name).json().path("paused").asBoolean() == paused) {
            report(done);
        } else {
            report(answer, done);
        }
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

    private void backfill(KindClient kind) {
        var times = Json.object().put("from", wish.backfill.getFirst()).put("to", wish.backfill.getLast());
        var range = kind.act(name, "backfill", times)
                .orFail("Cannot start the backfill.", "See the job with 'moor jobs %s'.".formatted(name))
                .json()
                .path("output");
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
        report(done);
    }

    private void report(String done) {
        answer(Json.object().put("name", name));
        say("Job '%s' %s.".formatted(name, done));
    }
}
