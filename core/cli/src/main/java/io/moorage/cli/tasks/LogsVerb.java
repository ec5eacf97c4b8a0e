package io.moorage.cli.tasks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.Failures;
import io.moorage.cli.command.Since;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.cli.text.TerminalText;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.endpoints.LogMarks;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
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

    @Option(
            names = {"-a", "--all-streams"},
            description = "show stdout and stderr together, in order to about a second")
    private boolean allStreams;

    @Option(
            names = {"-p", "--previous"},
            description = "show the service's last instance that ended, or the job's run before the latest")
    private boolean previous;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "show the output since then, also of tasks that have ended; " + Since.DESCRIPTION)
    private Optional<String> since = Optional.empty();

    private boolean terminal;
    private Optional<Instant> from = Optional.empty();

    public LogsVerb(Surroundings surroundings) {
        super(surroundings);
    }

    /** Leaves task output unchanged in a pipe, and keeps its colors in a terminal. */
    @Override
    protected String printable(String text) {
        return terminal ? ControlCharacters.escapeExceptStyles(text) : text;
    }

    @Override
    protected ExitCode run() throws InterruptedException {
        if (tail.orElse(0) < 0) {
            throw FailedException.usage(
                    "Invalid value for --tail: '%d'.".formatted(tail.orElseThrow()),
                    "The number of lines cannot be negative.",
                    "Example: --tail 100");
        }
        if (stderr && allStreams) {
            throw FailedException.usage(
                    "Cannot combine --stderr and --all-streams.",
                    "--all-streams includes stderr.",
                    "Choose one of them.");
        }
        terminal = TerminalText.showsOutput();
        from = since.map(text -> Since.parse(text, now()));
        var selection = new LogSelection(master(), new WorkloadResolver(master()).findOrPast(id), this::warn);
        var sandboxes =
                previous ? selection.previous() : from.map(selection::since).orElseGet(() -> selection.current(now()));
        if (!follow || sandboxes.size() <= 1) {
            printInOrder(sandboxes);
            return ExitCode.OK;
        }
        var readers = new ArrayList<Thread>();
        for (Sandbox sandbox : sandboxes) {
            readers.add(Thread.ofPlatform().daemon().start(() -> amongOthers(() -> print(sandbox, true))));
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

    private void amongOthers(Runnable reader) {
        try {
            reader.run();
        } catch (FailedException failed) {
            // The others go on.
            Failures.print(failed, json(), surroundings());
        }
    }

    private void print(Sandbox sandbox, boolean several) {
        var marks = allStreams || from.isPresent() ? sandbox.marks() : new LogMarks(List.of());
        var first = from.map(marks::before).orElse(LogMarks.Mark.START);
        ToLongFunction<String> start = log -> Math.max(
                log.equals("stdout") ? first.stdout() : first.stderr(),
                tail.map(sandbox.file(log)::offsetOfLast).orElse(0L));
        if (!allStreams) {
            var log = stderr ? "stderr" : "stdout";
            print(sandbox, log, new MergedLogs.Rest("", start.applyAsLong(log)), several);
            return;
        }
        var merged = new MergedLogs(sandbox::file, start, (log, line) -> printLine(sandbox, log, line, several));
        merged.read(marks);
        if (follow) {
            var errors = CompletableFuture.runAsync(
                    () -> amongOthers(() -> print(sandbox, "stderr", merged.rest("stderr"), several)),
                    work -> Thread.ofPlatform().daemon().start(work));
            print(sandbox, "stdout", merged.rest("stdout"), several);
            errors.join();
        } else {
            Stream.of("stdout", "stderr")
                    .filter(log -> !merged.rest(log).text().isEmpty())
                    .forEach(log -> printLine(sandbox, log, merged.rest(log).text(), several));
        }
    }

    private void print(Sandbox sandbox, String log, MergedLogs.Rest start, boolean several) {
        try (var in = sandbox.open(log, start.offset(), follow)) {
            if (!follow && !several && !json()) {
                TerminalText.copy(in, surroundings().out());
                return;
            }
            var begun = new ByteArrayInputStream(start.text().getBytes(StandardCharsets.UTF_8));
            try (var lines = new BufferedReader(
                    new InputStreamReader(new SequenceInputStream(begun, in), StandardCharsets.UTF_8))) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    printLine(sandbox, log, line, several);
                }
            }
        } catch (IOException over) {
            throw sandbox.interrupted(over);
        }
    }

    private void printLine(Sandbox sandbox, String log, String line, boolean several) {
        say(several ? sandbox.name() + " | " + line : line);
        answerLine(json(sandbox, log, line));
    }

    private static ObjectNode json(Sandbox sandbox, String file, String line) {
        return Json.object().put("taskId", sandbox.taskId()).put("file", file).put("line", line);
    }
}
