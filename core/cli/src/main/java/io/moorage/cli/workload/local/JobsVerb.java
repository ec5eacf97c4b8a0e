package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.workload.kind.Actions;
import io.moorage.cli.workload.kind.ChangeOptions;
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
    protected ExitCode run() throws InterruptedException {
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
            act(kind, "run", input);
        } else if (!wish.backfill.isEmpty()) {
            act(
                    kind,
                    "backfill",
                    Json.object().put("from", wish.backfill.getFirst()).put("to", wish.backfill.getLast()));
        } else if (wish.cancelBackfill) {
            act(kind, "cancel-backfill", Json.object());
        } else if (wish.suspend || wish.resume) {
            setPaused(kind, wish.suspend);
        } else if (wish.kill) {
            act(kind, "kill", Json.object());
        } else if (wish.remove) {
            kind.delete(name).orFail("Cannot remove job '%s'.".formatted(name), "List the jobs with 'moor jobs'.");
            report("was removed");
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
    private void setPaused(KindClient kind, boolean paused) throws InterruptedException {
        if (kind.get(name).json().path("paused").asBoolean() == paused) {
            report(paused ? "is already suspended" : "is not suspended");
        } else {
            act(kind, paused ? "pause" : "resume", Json.object());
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

    private void act(KindClient kind, String action, JsonNode input) throws InterruptedException {
        var run = new Actions(kind, name).perform(this, action, input, new ChangeOptions(), false);
        answer(run.path("output").isEmpty() ? Json.object().put("name", name) : run.path("output"));
    }

    private void report(String state) {
        answer(Json.object().put("name", name));
        say("Job '%s' %s.".formatted(name, state));
    }
}
