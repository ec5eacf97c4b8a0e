package io.moorage.cli.tasks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.Failures;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.workload.WorkloadResolver;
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
public final class LogsVerb extends AskingVerb {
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

    public LogsVerb(Surroundings surroundings) {
        super(surroundings);
    }

    /** Leaves task output unchanged, including its colors. */
    @Override
    protected String printable(String text) {
        return text;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        if (tail.orElse(0) < 0) {
            throw FailedException.usage(
                    "Invalid value for --tail: '%d'.".formatted(tail.orElseThrow()),
                    "The number of lines cannot be negative.",
                    "Example: --tail 100");
        }
        List<Sandbox> sandboxes =
                new WorkloadResolver(master()).find(id, report -> true).sandboxes();
        if (!follow || sandboxes.size() <= 1) {
            printInOrder(sandboxes);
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

    /** Prints every readable log before it fails for the first unreadable one. */
    private void printInOrder(List<Sandbox> sandboxes) {
        var failures = new ArrayList<FailedException>();
        for (var sandbox : sandboxes) {
            try {
                print(sandbox, sandboxes.size() > 1);
            } catch (FailedException failed) {
                failures.add(failed);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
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
            throw sandbox.interrupted(over);
        }
    }

    private static ObjectNode json(Sandbox sandbox, String file, String line) {
        return Json.object().put("taskId", sandbox.taskId()).put("file", file).put("line", line);
    }
}
