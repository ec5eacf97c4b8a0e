package io.moorage.cli.tasks;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.Task;
import io.moorage.cli.text.Words;
import io.moorage.endpoints.LogMarks;
import io.moorage.protocol.Empty;
import io.moorage.protocol.api.LogApi;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Runs {@code moor logs --grep}: collects the pages of a search, and prints the matches in the order of their times. */
final class LogGrep {
    static final int MATCHES_MAX = 10_000;

    private final MasterClient master;
    private final Optional<Integer> tail;
    private final Consumer<String> warnings;
    private final List<LogApi.LogMatch> matches = new ArrayList<>();
    private final Set<String> warned = new HashSet<>();

    LogGrep(MasterClient master, Optional<Integer> tail, Consumer<String> warnings) {
        this.master = master;
        this.tail = tail;
        this.warnings = warnings;
    }

    void run(ApiRequest<Empty, LogApi.LogMatches> request) {
        for (var stop = page(request);
                stop.isPresent();
                stop = page(request.query("cursor", stop.get().cursor()))) {
            var place = "task %s, with %s left"
                    .formatted(
                            Task.name(stop.get().taskId()),
                            Words.count(stop.get().tasksLeft(), "older task"));
            if (matches.size() >= MATCHES_MAX) {
                warnings.accept("The search stopped after %d matches in %s. Narrow it with --since or a longer pattern."
                        .formatted(matches.size(), place));
                return;
            }
            if (!stop.get().limit().equals("matches")) {
                warnings.accept("Still searching %s. --since makes a search faster.".formatted(place));
            }
        }
    }

    private Optional<LogApi.LogSearchStop> page(ApiRequest<Empty, LogApi.LogMatches> request) {
        var response = master.send(request.takingMinutes());
        if (response.status() == 400) {
            throw FailedException.usage(
                    "Invalid value for --grep.", response.reason(), "Example: --grep 'timeout|refused'");
        }
        var page = request.read(response.orFail("Cannot search the logs.", "Fix the error above and retry."));
        page.warnings().stream().filter(warned::add).forEach(warnings);
        matches.addAll(page.matches());
        matches.sort(Comparator.comparing(match -> match.time().orElse(Instant.MIN)));
        tail.ifPresent(lines ->
                matches.subList(0, Math.max(0, matches.size() - lines)).clear());
        return page.stopped();
    }

    /** Returns whether there was a match. */
    boolean print(LogPrinter printer) {
        for (var match : matches) {
            var prefix = match.file().substring(0, match.file().lastIndexOf('.') + 1);
            printer.printLine(
                    new Sandbox(master, match.frameworkId(), match.taskId(), Optional.of(match.agentId()), prefix),
                    match.file().substring(prefix.length()),
                    match.line(),
                    match.time()
                            .flatMap(
                                    at -> match.precisionSeconds().map(precision -> new LogMarks.Time(at, precision))));
        }
        return !matches.isEmpty();
    }
}
