package io.moorage.cli.workload;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.Since;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.WorkloadReport;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.json.RecordWriter;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The flags and the output of {@code moor ps --history}. */
final class HistoryOptions {
    private static final int LIMIT_DEFAULT = 50;

    @Option(names = "--history", description = "list the tasks that have ended, the latest first")
    private boolean history;

    @Parameters(
            arity = "0..1",
            paramLabel = "ID",
            description = "only this workload or KIND:ID with its parts; with --history also a task")
    private Optional<String> id = Optional.empty();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "with --history: only tasks that ended since then; " + Since.DESCRIPTION)
    private Optional<String> since = Optional.empty();

    @Option(names = "--failed", description = "with --history: only tasks that failed or were lost")
    private boolean failed;

    @Option(names = "--role", paramLabel = "ROLE", description = "with --history: only this role and its sub-roles")
    private Optional<String> role = Optional.empty();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "with --history: at most N tasks, or all with 0 (default: 50, and all with --csv)")
    private Optional<Integer> limit = Optional.empty();

    @Option(names = "--csv", description = "with --history: print CSV")
    private boolean csv;

    /** Returns whether the history was requested, and rejects its flags otherwise. */
    boolean requested() {
        if (!history && (failed || csv || Stream.of(since, role, limit).anyMatch(Optional::isPresent))) {
            throw FailedException.usage(
                    "Cannot list the workloads.",
                    "--since, --failed, --role, --limit and --csv need --history.",
                    "Add --history, or use 'moor describe ID'.");
        }
        return history;
    }

    Optional<String> id() {
        return id;
    }

    void print(AskingVerb verb, Optional<String> kind) {
        if (csv && verb.json()) {
            throw FailedException.usage(
                    "Cannot list the history.", "Both CSV and JSON were requested.", "Choose one format.");
        }
        int wanted = limit.orElse(csv ? 0 : LIMIT_DEFAULT);
        if (wanted < 0) {
            throw FailedException.usage(
                    "Invalid value for --limit: %d.".formatted(wanted),
                    "The number cannot be negative.",
                    "Use --limit 0 for all tasks.");
        }
        var query = query(verb, kind);
        var runs = new ArrayList<HistoryApi.TaskRun>();
        long left = wanted == 0 ? Long.MAX_VALUE : wanted;
        Optional<String> cursor = Optional.of("");
        while (left > 0 && cursor.isPresent()) {
            var next = query.with("cursor", cursor.get()).with("limit", Math.min(left, HistoryApi.LIMIT_MAX));
            if (csv) {
                var page = next.csv();
                page.lines().skip(cursor.get().isEmpty() ? 0 : 1).forEach(verb::say);
                cursor = page.next();
            } else {
                var page = next.page();
                runs.addAll(page.tasks());
                cursor = page.next();
            }
            left -= HistoryApi.LIMIT_MAX;
        }
        if (!csv) {
            verb.answer(RecordWriter.write(new HistoryApi.TaskRunPage(runs, cursor)));
            verb.say(
                    runs.isEmpty()
                            ? "No task in the history matches."
                            : RunText.table(runs, verb.now()).toString());
        }
        if (cursor.isPresent() && limit.isEmpty()) {
            verb.say("\nThese are the latest %d. List more with --limit N.".formatted(wanted));
        }
    }

    private static Optional<String> owner(AskingVerb verb, String text) {
        var served = KindClient.all(verb.master(), loading -> {});
        return new WorkloadResolver(verb.master())
                .reports(served, text, unavailable -> {}).stream()
                        .filter(report -> !report.children().isEmpty())
                        .map(WorkloadReport::label)
                        .findFirst();
    }

    private PastTasks query(AskingVerb verb, Optional<String> kind) {
        var from = since.map(text -> Since.parse(text, verb.now()).toString());
        UnaryOperator<String> plugin = name -> KindClient.pluginOf(verb.master(), name);
        var all = new PastTasks(verb.master()).with("kind", kind.map(plugin).orElse(""));
        return id.map(text -> all.ofWorkload(text, plugin)
                        .or(() -> owner(verb, text).map(all::ofOwner))
                        .orElseGet(() -> all.with("task", text)))
                .orElse(all)
                .with("since", from.orElse(""))
                .with("role", role.orElse(""))
                .with("failed", failed);
    }
}
