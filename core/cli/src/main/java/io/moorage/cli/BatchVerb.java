package io.moorage.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.batch.Batches;
import io.moorage.cli.batch.Job;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "batch",
        description = "Manage batch jobs; submit one with 'moor run FILE'.",
        footer = {
            "",
            "list                    list all jobs and their progress",
            "status ID               show progress, time remaining, reasons for waiting and recent failures",
            "results ID              show each task's result; --failed shows only failures",
            "retry ID                rerun failed tasks, or the finished tasks in --indices RANGE",
            "logs ID INDEX           print a task's stdout (or --stderr) while its sandbox exists",
            "cancel ID               kill running tasks and delete the job"
        })
final class BatchVerb extends AskingVerb {
    enum Action {
        list,
        status,
        results,
        retry,
        logs,
        cancel
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "one of ${COMPLETION-CANDIDATES}")
    private Action action = Action.list;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "job name")
    private Optional<String> id = Optional.empty();

    @Parameters(index = "2", arity = "0..1", paramLabel = "INDEX", description = "task index")
    private Optional<Integer> index = Optional.empty();

    @Option(names = "--failed", description = "only failed tasks (the default for retry)")
    private boolean failed;

    @Option(
            names = "--indices",
            paramLabel = "RANGE",
            description = "which tasks to retry, such as 7, 0-99 or 10-100:5")
    private Optional<String> indices = Optional.empty();

    @Option(names = "--stderr", description = "show stderr instead of stdout")
    private boolean stderr;

    BatchVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    ExitCode run() {
        var batches = new Batches(master());
        return switch (action) {
            case list -> list(batches);
            case status -> status(batches.job(id()));
            case results -> results(batches);
            case retry -> retry(batches);
            case logs -> logs(batches);
            case cancel -> cancel(batches);
        };
    }

    private ExitCode list(Batches batches) {
        List<Job> jobs = batches.jobs();
        var json = Json.object();
        var array = json.putArray("jobs");
        jobs.forEach(job -> array.add(job.json()));
        answer(json);
        say((Object) (jobs.isEmpty() ? "No batch jobs. Submit one with 'moor run FILE'.\n" : table(jobs)));
        return ExitCode.OK;
    }

    /** Also what {@code ps} shows. */
    static Table table(List<Job> jobs) {
        var table = new Table("BATCH", "STATE", "DONE", "FAILED", "ACTIVE", "LEFT");
        jobs.forEach(job -> table.row(
                job.id(),
                job.state(),
                "%d/%d".formatted(job.ended(), job.tasks()),
                Integer.toString(job.failed()),
                Integer.toString(job.live()),
                job.left()));
        return table;
    }

    private ExitCode status(Job job) {
        answer(job.json());
        job.lines().forEach(this::say);
        return ExitCode.OK;
    }

    private ExitCode results(Batches batches) {
        batches.results(id(), failed ? Optional.of("failed") : Optional.empty(), page -> {
            page.forEach(this::answerLine);
            var table = new Table("INDEX", "STATE", "EXIT", "ATTEMPTS", "TASK", "AGENT");
            page.forEach(result -> table.row(
                    result.path("index").asText(),
                    result.path("state").asText(),
                    exit(result),
                    result.path("tries").asText(),
                    result.path("taskId").asText(),
                    result.path("agentId").asText()));
            say((Object) (table.isEmpty() ? "None.\n" : table));
        });
        return ExitCode.OK;
    }

    private static String exit(JsonNode result) {
        if (result.has("exitCode")) {
            return result.path("exitCode").asText();
        }
        return result.has("signal")
                ? "signal " + result.path("signal").asText()
                : result.path("outcome").asText().replace('_', ' ');
    }

    private ExitCode retry(Batches batches) {
        if (failed && indices.isPresent()) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor batch retry'.",
                    "--failed and --indices are mutually exclusive.",
                    "Pass only one of them.");
        }
        var which = Json.object();
        indices.ifPresentOrElse(range -> which.put("indices", range), () -> which.put("failed", true));
        int retried = batches.retry(id(), which);
        answer(Json.object().put("id", id()).put("retried", retried));
        say(retried == 0 ? "No tasks to retry." : "Retrying %s of %s.".formatted(Words.count(retried, "task"), id()));
        return ExitCode.OK;
    }

    private ExitCode logs(Batches batches) {
        int wanted = index.orElseThrow(() -> FailedException.usage(
                "'moor batch logs' requires a task index.",
                "Logs are shown for one task at a time.",
                "List the tasks with 'moor batch results %s'.".formatted(id())));
        JsonNode result = batches.result(id(), wanted);
        var agent = result.has("agentId") ? Optional.of(result.path("agentId").asText()) : Optional.<String>empty();
        var sandbox = new Sandbox(
                master(), batches.frameworkId(), result.path("taskId").asText(), agent);
        try {
            sandbox.copy(stderr ? "stderr" : "stdout", surroundings().out());
        } catch (IOException over) {
            throw FailedException.refused(
                    "The log stream of '%s' was interrupted.".formatted(sandbox.taskId()),
                    String.valueOf(over.getMessage()),
                    "Retry the command.");
        }
        return ExitCode.OK;
    }

    private ExitCode cancel(Batches batches) {
        answer(batches.remove(id()));
        say("Cancelled %s. The job will be deleted once its tasks have been killed.".formatted(id()));
        return ExitCode.OK;
    }

    private String id() {
        return id.orElseThrow(() -> FailedException.usage(
                "'moor batch %s' requires a job ID.".formatted(action),
                "No job was specified.",
                "List the jobs with 'moor batch list'."));
    }
}
