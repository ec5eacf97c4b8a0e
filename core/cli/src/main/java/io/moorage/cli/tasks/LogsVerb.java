package io.moorage.cli.tasks;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.Since;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.cli.text.TerminalText;
import io.moorage.cli.workload.WorkloadResolver;
import io.moorage.cli.workload.kind.FollowedWorkload;
import io.moorage.cli.workload.kind.SingleTask;
import io.moorage.endpoints.LogMarks;
import io.moorage.protocol.api.LogApi;
import io.moorage.protocol.api.ViewApi;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "logs",
        description =
                "Print the output of a task, a workload, a cron job's latest run, or all parts of an application.")
public final class LogsVerb extends AskingVerb {
    @Parameters(paramLabel = "ID", description = "ID of a workload or task, or KIND:ID")
    private String id = "";

    @Option(
            names = {"-f", "--follow"},
            description = "stream new output, also of the tasks that replace these")
    private boolean follow;

    @Option(names = "--stderr", description = "show stderr instead of stdout")
    private boolean stderr;

    @Option(
            names = {"-n", "--tail"},
            paramLabel = "LINES",
            description =
                    "start with the last LINES lines of each task, or print the last matches of --grep (default: all)")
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

    @Option(
            names = {"-t", "--timestamps"},
            description =
                    "start each line with its time in UTC, to about a second; TIME~5m means up to 5 minutes earlier, and - unknown")
    private boolean timestamps;

    @Option(
            names = "--grep",
            paramLabel = "REGEX",
            description =
                    "search both streams of all running and past tasks, also in the archive; uses RE2's syntax, and exits with 1 if nothing matches")
    private Optional<String> grep = Optional.empty();

    @Option(
            names = {"-i", "--ignore-case"},
            description = "with --grep, ignore case")
    private boolean ignoreCase;

    private boolean terminal;
    private Optional<Instant> from = Optional.empty();

    public LogsVerb(Invocation invocation) {
        super(invocation);
    }

    public LogsVerb(Invocation invocation, String id) {
        this(invocation);
        this.id = id;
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
        if (grep.isPresent() && follow) {
            throw FailedException.usage(
                    "Cannot combine --grep and --follow.",
                    "--grep searches the output that exists now.",
                    "Filter new output with 'moor logs %s -f -a | grep PATTERN'.".formatted(id));
        }
        if (grep.isEmpty() && ignoreCase) {
            throw FailedException.usage("Cannot use --ignore-case.", "It needs a pattern.", "Add --grep REGEX.");
        }
        terminal = TerminalText.showsOutput();
        from = since.map(text -> Since.parse(text, now()));
        var master = master();
        if (!follow && !previous && grep.isEmpty() && from.isEmpty() && printSelectedByMaster(master)) {
            return ExitCode.OK;
        }
        var workload = new FollowedWorkload(master, new WorkloadResolver(master).findOrPast(id));
        var selection = new LogSelection(master, workload.target(), this::warn);
        if (grep.isPresent()) {
            return search(selection, grep.get());
        }
        var watch = Optional.of(workload)
                .filter(any -> follow)
                .map(one -> new TaskWatch(one, selection.history(), one.hasSuccessors() && !previous));
        var sandboxes =
                previous ? selection.previous() : from.map(selection::since).orElseGet(() -> selection.current(now()));
        var printer = new LogPrinter(
                this,
                terminal,
                sandboxes.size() > 1 || selection.hasParts(),
                workload.target().replacesTasks(),
                timestamps);
        if (watch.isEmpty()) {
            if (sandboxes.isEmpty() && selection.hasParts()) {
                note("No part of '%s' has such output."
                        .formatted(workload.target().label()));
            }
            printInOrder(sandboxes, printer, selection.hasParts());
            return ExitCode.OK;
        }
        var follower = new LogFollower(this, master, watch.get(), printer);
        sandboxes.forEach(sandbox -> follower.add(sandbox, found -> tails(found, printer)));
        follower.follow(later -> tails(later, files(later), log -> new MergedLogs.Rest("", 0), printer));
        return ExitCode.OK;
    }

    /** Saves a dozen requests. Returns false if there is nothing to print, so that the usual way finds and reports the cause. */
    private boolean printSelectedByMaster(MasterClient master) {
        var view = master.send(ApiRequest.of(ViewApi.VIEW_LOGS).query("id", id)).json();
        var sandboxes = new ArrayList<Sandbox>();
        for (var task : view.path("logs").path("tasks")) {
            sandboxes.add(Sandbox.of(master, task.path("frameworkId").asText(), task));
        }
        if (sandboxes.isEmpty()) {
            return false;
        }
        Json.texts(view.path("warnings")).forEach(this::warn);
        boolean ofParts = view.path("logs").path("ofParts").asBoolean();
        printInOrder(
                sandboxes, new LogPrinter(this, terminal, sandboxes.size() > 1 || ofParts, false, timestamps), ofParts);
        return true;
    }

    private ExitCode search(LogSelection selection, String pattern) {
        var request = ApiRequest.of(LogApi.SEARCH_LOGS)
                .query("pattern", pattern)
                .query("ignoreCase", ignoreCase)
                .query("stream", stderr ? "stderr" : "")
                .query("since", from.map(Instant::toString).orElse(""));
        var search = new LogGrep(selection.master(), tail, this::warn);
        var target = selection.target();
        if (previous) {
            selection.previous().forEach(sandbox -> search.run(request.query("task", sandbox.taskId())));
        } else if (target instanceof SingleTask) {
            search.run(request.query("task", target.id()));
        } else if (selection.hasParts()) {
            search.run(request.query("owner", target.label()));
        } else {
            search.run(request.query("kind", target.plugin()).query("workload", target.id()));
        }
        if (search.print(new LogPrinter(this, terminal, !(target instanceof SingleTask), false, timestamps))) {
            return ExitCode.OK;
        }
        note("No matching line was found.");
        return ExitCode.REFUSED;
    }

    /** Prints every readable log before it fails for the first unreadable one. An old job's log may be gone, so among parts that is a warning. */
    private void printInOrder(List<Sandbox> sandboxes, LogPrinter printer, boolean ofParts) {
        var failures = new ArrayList<FailedException>();
        for (var sandbox : sandboxes) {
            try {
                print(sandbox, printer);
            } catch (FailedException failed) {
                failures.add(failed);
            }
        }
        if (ofParts && failures.size() < sandboxes.size()) {
            failures.forEach(failed -> warn(failed.what() + " " + failed.why()));
        } else if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    private void print(Sandbox sandbox, LogPrinter printer) {
        if (allStreams || timestamps || printer.named() || json()) {
            for (var log : tails(sandbox, printer)) {
                log.read();
                log.finish();
            }
            return;
        }
        var log = logs().getFirst();
        try (var in = sandbox.file(log, this::warn)
                .from(start(sandbox, marks(sandbox)).applyAsLong(log))) {
            TerminalText.copy(in, invocation().out());
        } catch (IOException over) {
            throw sandbox.interrupted(over);
        }
    }

    /** Returns a task's logs at their first line to print. With two logs, it prints what exists of them, in order. */
    private List<LogTail> tails(Sandbox sandbox, LogPrinter printer) {
        var marks = marks(sandbox);
        var start = start(sandbox, marks);
        var files = files(sandbox);
        if (!allStreams) {
            return tails(sandbox, files, log -> new MergedLogs.Rest("", start.applyAsLong(log)), printer);
        }
        var merged = new MergedLogs(
                files::file, start, (log, line, end) -> printer.printLine(sandbox, log, line, files.timeOf(log, end)));
        try {
            merged.read(marks);
        } catch (FailedException failed) {
            // When following, the tails continue after the lines that were printed.
            if (!follow) {
                throw failed;
            }
        }
        return tails(sandbox, files, merged::rest, printer);
    }

    private List<LogTail> tails(
            Sandbox sandbox, TimedLogs files, Function<String, MergedLogs.Rest> start, LogPrinter printer) {
        return logs().stream()
                .map(log -> new LogTail(sandbox, files, log, start.apply(log), printer))
                .toList();
    }

    /** The logs of an index in a shared sandbox have no times. */
    private TimedLogs files(Sandbox sandbox) {
        return new TimedLogs(sandbox::file, timestamps && sandbox.logPrefix().isEmpty());
    }

    private List<String> logs() {
        return allStreams ? List.of("stdout", "stderr") : List.of(stderr ? "stderr" : "stdout");
    }

    private LogMarks marks(Sandbox sandbox) {
        return allStreams || from.isPresent() ? sandbox.marks() : LogMarks.NONE;
    }

    private ToLongFunction<String> start(Sandbox sandbox, LogMarks marks) {
        var first = from.map(marks::before).orElse(LogMarks.Mark.START);
        return log -> Math.max(
                first.size(log), tail.map(sandbox.file(log)::offsetOfLast).orElse(0L));
    }
}
