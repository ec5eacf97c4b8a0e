package io.moorage.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.batch.Batches;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.service.App;
import io.moorage.cli.service.Lookup;
import io.moorage.cli.service.PlacedTask;
import io.moorage.cli.service.Services;
import io.moorage.cli.service.Task;
import io.moorage.cli.workload.WorkloadReport;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "logs",
        description = "Print the output of a task, all tasks of an app or batch job, or a cron job's latest run.")
final class LogsVerb extends AskingVerb {
    /** Each that is followed has a connection and a thread of its own. */
    private static final int TASKS_MAX = 50;

    @Parameters(paramLabel = "ID", description = "ID of a workload or task, or KIND:ID")
    private String id = "";

    @Option(
            names = {"-f", "--follow"},
            description = "stream new output")
    private boolean follow;

    @Option(names = "--stderr", description = "show stderr instead of stdout")
    private boolean stderr;

    @Option(
            names = {"-n", "--tail"},
            paramLabel = "LINES",
            description = "start with the last LINES lines of each task (default: all)")
    private Optional<Integer> tail = Optional.empty();

    LogsVerb(Surroundings surroundings) {
        super(surroundings);
    }

    /** Leaves task output unchanged, including its colors. */
    @Override
    String printable(String text) {
        return text;
    }

    @Override
    ExitCode run() throws InterruptedException {
        if (tail.orElse(0) < 0) {
            throw FailedException.usage(
                    "Invalid value for --tail: '%d'.".formatted(tail.orElseThrow()),
                    "The number of lines cannot be negative.",
                    "Example: --tail 100");
        }
        MasterClient master = master();
        var services = new Services(master);
        List<Sandbox> sandboxes = sandboxes(services);
        boolean several = sandboxes.size() > 1;
        if (!follow || !several) {
            sandboxes.forEach(sandbox -> print(sandbox, several));
            return ExitCode.OK;
        }
        var readers = new ArrayList<Thread>();
        for (Sandbox sandbox : sandboxes) {
            readers.add(Thread.ofPlatform().daemon().start(() -> followAmongOthers(sandbox)));
        }
        for (Thread reader : readers) {
            reader.join();
        }
        return ExitCode.OK;
    }

    private List<Sandbox> sandboxes(Services services) {
        return switch (new Lookup(services).find(id)) {
            case Lookup.Target.ATask found -> List.of(running(services, found.task()));
            case Lookup.Target.AnApp found -> sandboxesOf(services, found.app());
            case Lookup.Target.AJob found -> List.of(newest(services, found.job()));
            case Lookup.Target.ABatch found -> sandboxesOf(services, found.job());
            case Lookup.Target.AWorkload found -> sandboxesOf(found.workload());
            case Lookup.Target.AnotherTask found -> {
                PlacedTask task = found.task();
                yield List.of(
                        new Sandbox(services.master(), task.frameworkId(), task.id(), Optional.of(task.agentId())));
            }
        };
    }

    private static List<Sandbox> sandboxesOf(WorkloadReport workload) {
        var tasks = workload.list("tasks");
        if (tasks.isEmpty() || tasks.size() > TASKS_MAX) {
            throw FailedException.refused(
                    "Cannot show the logs of '%s'.".formatted(workload.reference()),
                    tasks.isEmpty()
                            ? "It has no tasks."
                            : "It has more than %d tasks; specify one of them.".formatted(TASKS_MAX),
                    "Inspect it with 'moor describe %s'.".formatted(workload.reference()));
        }
        var kind = workload.kind();
        return tasks.stream()
                .map(task -> new Sandbox(
                        kind.master(),
                        kind.frameworkId(),
                        task.path("id").asText(),
                        Optional.of(task.path("agentId").asText())))
                .toList();
    }

    private static Sandbox newest(Services services, io.moorage.cli.cron.Job job) {
        return job.newestRun()
                .map(run -> new Sandbox(services.master(), job.frameworkId(), run.taskId(), Optional.of(run.agentId())))
                .orElseThrow(() -> FailedException.refused(
                        "No logs for job '%s'.".formatted(job.name()),
                        "The job has not run yet.",
                        "See its next run with 'moor jobs %s'.".formatted(job.name())));
    }

    /** Of the last launch of each task. */
    private static List<Sandbox> sandboxesOf(Services services, io.moorage.cli.batch.Job job) {
        if (job.tasks() > TASKS_MAX) {
            throw FailedException.refused(
                    "'%s' has %d tasks, too many to show at once.".formatted(job.id(), job.tasks()),
                    "The limit is %d tasks.".formatted(TASKS_MAX),
                    "Show a single task with 'moor batch logs %s INDEX'.".formatted(job.id()));
        }
        var batches = new Batches(services.master());
        var frameworkId = batches.frameworkId();
        var sandboxes = new ArrayList<Sandbox>();
        batches.results(
                job.id(),
                Optional.empty(),
                page -> page.stream()
                        .filter(result -> result.has("taskId") && result.has("agentId"))
                        .map(result -> new Sandbox(
                                services.master(),
                                frameworkId,
                                result.path("taskId").asText(),
                                Optional.of(result.path("agentId").asText())))
                        .forEach(sandboxes::add));
        return sandboxes;
    }

    private static List<Sandbox> sandboxesOf(Services services, App found) {
        App app = services.app(found.id()).orElse(found);
        List<Sandbox> sandboxes =
                app.tasks().stream().map(task -> running(services, task)).toList();
        if (!sandboxes.isEmpty()) {
            return sandboxes;
        }
        return app.explanation().exits().stream()
                .findFirst()
                .map(exit -> List.of(new Sandbox(
                        services.master(), services.frameworkId(), exit.taskId(), Optional.of(exit.agentId()))))
                .orElseThrow(() -> FailedException.refused(
                        "No logs for '%s'.".formatted(app.id()),
                        "The app has no running or finished tasks.",
                        "Run 'moor explain %s' to see why it is waiting.".formatted(app.id())));
    }

    private static Sandbox running(Services services, Task task) {
        return new Sandbox(services.master(), services.frameworkId(), task.id(), Optional.empty());
    }

    private void followAmongOthers(Sandbox sandbox) {
        try {
            print(sandbox, true);
        } catch (FailedException failed) {
            // The others go on.
            Failures.print(failed, json(), surroundings());
        }
    }

    private void print(Sandbox sandbox, boolean several) {
        String file = stderr ? "stderr" : "stdout";
        long offset = tail.map(sandbox.file(file)::offsetOfLast).orElse(0L);
        try (var in = sandbox.open(file, offset, follow)) {
            if (!follow && !several && !json()) {
                in.transferTo(surroundings().out());
                return;
            }
            try (var lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
                String name = Task.name(sandbox.taskId());
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    say(several ? name + " | " + line : line);
                    answerLine(json(sandbox, file, line));
                }
            }
        } catch (IOException over) {
            throw FailedException.refused(
                    "The log stream of '%s' was interrupted.".formatted(sandbox.taskId()),
                    String.valueOf(over.getMessage()),
                    "Retry the command.");
        }
    }

    private static ObjectNode json(Sandbox sandbox, String file, String line) {
        return Json.object().put("taskId", sandbox.taskId()).put("file", file).put("line", line);
    }
}
