package io.moorage.replay.cli;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.command.Since;
import io.moorage.cli.text.Words;
import io.moorage.protocol.json.RecordWriter;
import io.moorage.replay.cluster.ReplayException;
import io.moorage.replay.history.History;
import io.moorage.replay.history.HistoryFile;
import io.moorage.replay.rehearsal.FewestAgents;
import io.moorage.replay.rehearsal.Fidelity;
import io.moorage.replay.rehearsal.Outcome;
import io.moorage.replay.rehearsal.Scenario;
import io.moorage.replay.trace.TraceHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code moor rehearse}. */
@Command(
        name = "rehearse",
        description =
                "Replay past work with a change, and compare waits, utilization and cost. Changes nothing in the cluster.",
        footer = {
            "",
            "Examples:",
            "  moor rehearse --since 7d --agents -10",
            "  moor rehearse --quota ml:cpus=200 --html report.html",
            "  moor rehearse --export week.jsonl.gz",
            "  moor rehearse --from week.jsonl.gz --fewest-agents"
        })
public final class RehearseVerb extends AskingVerb {
    private static final String FAILURE = "Cannot rehearse.";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "start of the history (default: 7d); " + Since.DESCRIPTION)
    private Optional<String> since = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "use an exported history or a trace instead of the cluster")
    private Optional<Path> from = Optional.empty();

    @Option(
            names = "--export",
            paramLabel = "FILE",
            description = "only write the history, without commands, variables or secrets")
    private Optional<Path> export = Optional.empty();

    @Option(names = "--fewest-agents", description = "find how many agents the work needs at the same waits")
    private boolean fewestAgents;

    @Option(names = "--html", paramLabel = "FILE", description = "also write a page with plots")
    private Optional<Path> html = Optional.empty();

    @Option(names = "--exact", description = "run the planner after every event, also in a long history; much slower")
    private boolean exact;

    @Mixin
    private ChangeOptions changes = new ChangeOptions();

    public RehearseVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        checkFlags();
        try (var zips = new PluginZips()) {
            var history = read();
            if (export.isPresent()) {
                HistoryFile.write(history, export.get());
                answer(Json.object()
                        .put("file", export.get().toString())
                        .put("tasks", history.tasks().size()));
                say("Wrote %s to '%s'.".formatted(Words.count(history.tasks().size(), "task"), export.get()));
                return ExitCode.OK;
            }
            var comparison = compare(history, zips);
            answer(RecordWriter.write(comparison));
            say((Object) comparison.text());
            if (html.isPresent()) {
                Files.writeString(
                        html.get(),
                        HtmlPage.of(
                                comparison,
                                "moor " + String.join(" ", invocation().arguments())));
                say("\nWrote '%s'.".formatted(html.get()));
            }
            return ExitCode.OK;
        } catch (ReplayException e) {
            throw FailedException.refused(FAILURE, String.valueOf(e.getMessage()), "Fix the error above and retry.");
        } catch (IOException e) {
            throw FailedException.refused(FAILURE, "Writing a file failed: " + e, "Check the directory and the disk.");
        }
    }

    private void checkFlags() {
        if (from.isPresent() && since.isPresent()) {
            throw FailedException.usage(FAILURE, "--since does not apply to a file.", "Use either --since or --from.");
        }
        if (export.isPresent() && (changes.any() || fewestAgents || html.isPresent())) {
            throw FailedException.usage(
                    FAILURE, "--export does not replay.", "Export first, and then rehearse with --from.");
        }
        Stream.of(export, html).flatMap(Optional::stream).forEach(file -> {
            if (Files.isDirectory(file)
                    || !Files.isDirectory(file.toAbsolutePath().resolveSibling(""))
                    || from.filter(input -> input.toAbsolutePath()
                                    .normalize()
                                    .equals(file.toAbsolutePath().normalize()))
                            .isPresent()) {
                throw FailedException.usage(
                        FAILURE,
                        "Cannot write '%s'.".formatted(file),
                        "Name a file in an existing directory, other than the input.");
            }
        });
    }

    private History read() {
        var history = from.map(RehearseVerb::readFile)
                .orElseGet(() -> new ClusterHistory(master()).read(Since.parse(since.orElse("7d"), now()), now()));
        if (history.tasks().isEmpty()) {
            throw FailedException.refused(
                    FAILURE, "The history has no tasks.", "Use an earlier --since, and check 'moor ps --history'.");
        }
        return history;
    }

    private static History readFile(Path file) {
        try {
            return HistoryFile.matches(file) ? HistoryFile.read(file) : TraceHistory.read(file);
        } catch (OutOfMemoryError full) {
            throw UserFile.tooLargeForHeap(file.toString());
        }
    }

    private Comparison compare(History history, PluginZips zips) {
        var plain = exact ? new Scenario(history).withExactPlanning() : new Scenario(history);
        var allocator = history.header().allocator();
        var asItWas = ChangeOptions.withAllocator(plain, allocator, zips);
        var unchanged = asItWas.orElse(plain);
        var scenario = changes.apply(unchanged, zips, this::warn);
        var other = CompletableFuture.supplyAsync(
                () -> changes.any() && !fewestAgents ? Optional.of(scenario.replay()) : Optional.<Outcome>empty());
        var baseline = unchanged.replay();
        var fewest = Optional.of(scenario)
                .filter(any -> fewestAgents)
                .map(start -> FewestAgents.find(start, baseline, invocation().err()::println)
                        .orElseThrow(() -> new ReplayException("Even twice the agents do not give the same waits.")));
        var recorded = Optional.of(history).filter(History::isRecorded).map(Outcome::recorded);
        var trust = Fidelity.of(unchanged, recorded, baseline);
        if (asItWas.isEmpty()) {
            trust = trust.with(
                    "This installation does not have the cluster's allocator '%s', so the unchanged replay uses drf."
                            .formatted(allocator));
        }
        var header = history.header();
        return new Comparison(
                header.from(),
                header.seconds(),
                history.tasks().size(),
                plain.agents(),
                trust,
                recorded,
                baseline,
                fewest.map(FewestAgents::outcome).or(() -> join(other)),
                fewest.map(FewestAgents::agents));
    }

    private static <T> T join(CompletableFuture<T> replay) {
        try {
            return replay.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
