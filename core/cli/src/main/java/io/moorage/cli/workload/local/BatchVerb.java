package io.moorage.cli.workload.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskFiles;
import io.moorage.api.bundle.OutputChecksum;
import io.moorage.cli.agents.Agents;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.FlagUnits;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.TerminalText;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.importers.BatchRun;
import io.moorage.cli.workload.kind.FiniteWork;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.Listing;
import io.moorage.cli.workload.kind.Revocability;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "batch",
        description = "Manage batch jobs; submit one with 'moor run FILE'.",
        footer = {
            "",
            "run -- COMMAND          run one command and stream its output; see 'moor batch run --help'",
            "list                    list all jobs and their progress",
            "status ID               show progress, time remaining, reasons for waiting and recent failures",
            "results ID              show each task's result; --failed shows only failures",
            "retry ID                rerun failed tasks, the finished tasks in --indices RANGE, or a workflow --from STEP",
            "logs ID INDEX           print a task's stdout (or --stderr) while its sandbox exists",
            "outputs ID INDEX        write the declared outputs of a task to stdout, as a tar archive",
            "outputs ID --to DIR     save the outputs of all tasks that succeeded, each in DIR/INDEX",
            "cancel ID               kill running tasks and delete the job",
            "dispatch ID NAME=VALUE  run a stored definition with these parameters; each run gets its own ID",
            "stored [ID]             list the stored definitions, or print one; 'moor run FILE' stores and updates them",
            "unstore ID              remove a stored definition; its runs are kept"
        })
public final class BatchVerb extends AskingVerb {
    enum Action {
        list,
        status,
        results,
        retry,
        logs,
        outputs,
        cancel,
        dispatch,
        stored,
        unstore
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ID",
            description = "a job, a workflow, WORKFLOW--STEP or a stored definition")
    private Optional<String> id = Optional.empty();

    @Parameters(index = "2..*", paramLabel = "ARGUMENT", description = "a task's INDEX, or NAME=VALUE for dispatch")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--failed", description = "only failed tasks (the default for retry)")
    private boolean failed;

    @Option(
            names = "--indices",
            paramLabel = "RANGE",
            description = "which tasks to retry, such as 7, 0-99 or 10-100:5")
    private Optional<String> indices = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "STEP",
            description = "retry a workflow from this step, even if it succeeded")
    private Optional<String> from = Optional.empty();

    @Option(names = "--to", paramLabel = "DIR", description = "for outputs: save those of all tasks in this directory")
    private Optional<Path> directory = Optional.empty();

    @Option(names = "--stderr", description = "show stderr instead of stdout")
    private boolean stderr;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "the ID of a dispatched run; repeating it starts no second run")
    private Optional<String> runId = Optional.empty();

    @Option(names = "--detach", description = "dispatch and return without waiting")
    private boolean detach;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description =
                    "stop waiting for a dispatched run after this long without progress (default: ${DEFAULT-VALUE}s)")
    private int timeoutSeconds = 60;

    public BatchVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        if (action != Action.dispatch && !String.join(" ", arguments).matches("(-?\\d{1,9})?")) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor batch %s'.".formatted(action),
                    "'%s' is not a task index.".formatted(String.join(" ", arguments)),
                    "Run 'moor batch --help' for the available actions.");
        }
        if (directory.isPresent() && (action != Action.outputs || !arguments.isEmpty())) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor batch %s'.".formatted(action),
                    "--to saves the outputs of all tasks, and takes no index.",
                    "Example: moor batch outputs sweep --to results");
        }
        var jobs = new BatchJobs(master());
        var commands = new KindCommands(this, KindClient.at(master(), "batch"));
        id = id.map(commands::withoutPrefix);
        switch (action) {
            case list -> commands.list("jobs", "No batch jobs. Submit one with 'moor run FILE'.");
            case status -> status(commands);
            case results -> results(jobs);
            case retry -> retry(commands.kind());
            case logs -> copy(jobs, stderr ? "stderr" : "stdout");
            case outputs ->
                directory.ifPresentOrElse(
                        to -> new SweepOutputs(this, jobs, id(), to).save(), () -> copy(jobs, TaskFiles.ARCHIVE));
            case cancel -> cancel(jobs);
            case dispatch -> dispatch(commands.kind());
            case stored -> stored();
            case unstore -> {
                answer(new StoredDefinitions(master()).remove(id()));
                say("Removed stored definition %s.".formatted(id()));
            }
        }
        return ExitCode.OK;
    }

    private void status(KindCommands commands) {
        var job = commands.kind()
                .find(id())
                .filter(found -> found.json().has("status"))
                .orElseThrow(() -> FailedException.refused(
                        "Cannot read batch job '%s'.".formatted(id()),
                        "Job '%s' does not exist.".formatted(id()),
                        "Check the jobs with 'moor batch list' and the frameworks with 'moor plugin list'."));
        var status = job.json().path("status");
        var heading = "%s: %s\n  %s"
                .formatted(
                        job.id(),
                        status.path("state").asText(),
                        job.json().path("message").asText());
        commands.printStatus(job, heading, Json.texts(status.path("why")));
    }

    private void dispatch(KindClient kind) throws InterruptedException {
        var job = new StoredDefinitions(master()).run(id(), arguments, runId);
        var jobId = job.path("id").asText();
        say("%s %s: %s."
                .formatted(
                        job.path("created").asBoolean(true) ? "Created" : "Already dispatched",
                        jobId,
                        Words.count(job.path("tasks").asInt(), "task")));
        var neverFits = BatchRun.neverFits(master(), job);
        answer(FiniteWork.follow(this, kind, jobId, neverFits, detach, Duration.ofSeconds(timeoutSeconds))
                .map(report -> report.output(this, "run"))
                .orElse(job));
    }

    private void stored() {
        var definitions = new StoredDefinitions(master());
        if (id.isPresent()) {
            var definition = definitions.get(id()).path("definition");
            answer(definition);
            say(definition.toPrettyString());
        } else {
            var all = definitions.all();
            Listing.print(
                    this,
                    List.of(new Listing("stored", all, StoredDefinitions.table(all))),
                    "No stored definitions. Store a workflow that has 'parameters' with 'moor run FILE'.");
        }
    }

    private void results(BatchJobs jobs) {
        var agentName = new Agents(master()).names();
        jobs.results(id(), failed ? Optional.of("failed") : Optional.empty(), page -> {
            page.forEach(this::answerLine);
            var table = resultTable(page, agentName);
            say(table.isEmpty() ? "None.\n" : table);
        });
    }

    private static Table resultTable(List<JsonNode> page, Function<String, String> agentName) {
        var columns = new LinkedHashMap<String, Function<JsonNode, String>>();
        if (page.stream().anyMatch(result -> result.has("step"))) {
            columns.put("STEP", result -> result.path("step").asText());
        }
        columns.put("INDEX", result -> result.path("index").asText());
        columns.put("STATE", result -> result.path("state").asText());
        columns.put("EXIT", BatchVerb::exit);
        columns.put(
                "ATTEMPTS",
                result -> result.path(result.has("launches") ? "launches" : "tries")
                        .asText());
        if (page.stream().anyMatch(result -> result.has("revocable"))) {
            columns.put("RESOURCES", result -> Revocability.of(result).orElse("regular"));
        }
        if (page.stream().anyMatch(result -> result.has("preemptions"))) {
            columns.put("PREEMPTED", result -> result.path("preemptions").asText("0"));
        }
        columns.put("TASK", result -> result.path("taskId").asText());
        columns.put("AGENT", result -> agentName.apply(result.path("agentId").asText()));
        if (page.stream().anyMatch(result -> result.has("parameters"))) {
            columns.put(
                    "PARAMETERS",
                    result -> result.path("parameters")
                            .propertyStream()
                            .map(entry ->
                                    entry.getKey() + "=" + entry.getValue().asText())
                            .collect(Collectors.joining(" ")));
        }
        var table = new Table(columns.keySet().toArray(String[]::new));
        page.forEach(result -> table.row(
                columns.values().stream().map(cell -> cell.apply(result)).toArray(String[]::new)));
        return table;
    }

    private static String exit(JsonNode result) {
        if (result.has("exitCode")) {
            return result.path("exitCode").asText();
        }
        return result.has("signal")
                ? "signal " + result.path("signal").asText()
                : result.path("outcome").asText().replace('_', ' ');
    }

    private void retry(KindClient kind) {
        var which = Json.object();
        indices.ifPresent(range -> which.put("indices", range));
        from.ifPresent(step -> which.put("from", step));
        if (which.size() > (failed ? 0 : 1)) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor batch retry'.",
                    "--from, --failed and --indices are mutually exclusive.",
                    "Pass only one of them.");
        }

        int retried = FiniteWork.retry(kind, id(), which);
        answer(Json.object().put("id", id()).put("retried", retried));
        say(retried == 0 ? "No tasks to retry." : "Retrying %s of %s.".formatted(Words.count(retried, "task"), id()));
    }

    private void copy(BatchJobs jobs, String file) {
        int wanted = arguments.stream()
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(Integer::valueOf)
                .orElseThrow(() -> FailedException.usage(
                        "'moor batch %s' requires a task index.".formatted(action),
                        action == Action.outputs
                                ? "Without --to DIR, it writes the outputs of one task."
                                : "Files are read for one task at a time.",
                        "List the tasks with 'moor batch results %s'.".formatted(id())));
        var sandbox = jobs.sandbox(id(), wanted);
        if (action == Action.outputs && !sandbox.logPrefix().isEmpty()) {
            sandbox.copy(sandbox.logPrefix() + "result", this);
            return;
        }
        if (action != Action.outputs) {
            sandbox.copy(file, this);
            return;
        }
        if (jobs.get(id()).json().at("/definition/outputs").isEmpty() && !sandbox.exists(file)) {
            throw FailedException.refused(
                    "Cannot copy the outputs of '%s'.".formatted(id()),
                    "The job declares no outputs.",
                    "List the task's files with 'moor files %s'.".formatted(sandbox.taskId()));
        }
        try (var in = OutputChecksum.verifying(sandbox.download(file, this))) {
            TerminalText.copy(in, invocation().out());
        } catch (IOException e) {
            throw FailedException.refused(
                    "Cannot copy the outputs of '%s'.".formatted(id()),
                    "The copy failed: %s.".formatted(e.getMessage()),
                    "Retry the command.");
        }
    }

    private void cancel(BatchJobs jobs) {
        answer(jobs.remove(id()));
        say("Cancelled %s. The job will be deleted once its tasks have been killed.".formatted(id()));
    }

    private String id() {
        return id.orElseThrow(() -> FailedException.usage(
                "'moor batch %s' requires a job ID.".formatted(action),
                "No job was specified.",
                action == Action.dispatch || action == Action.unstore
                        ? "List the definitions with 'moor batch stored'."
                        : "List the jobs with 'moor batch list'."));
    }
}
