package io.moorage.benchmarks.peer;

import io.moorage.benchmarks.cluster.FirstLines;
import io.moorage.benchmarks.peer.Round.Figure;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Runs Moorage and Nomad one at a time, taking turns to go first, and reports medians and their ratios. */
public final class NomadBenchmark {
    private final Setup setup;
    private final Report report;
    private final Map<Figure, List<Double>> moorage = new EnumMap<>(Figure.class);
    private final Map<Figure, List<Double>> nomad = new EnumMap<>(Figure.class);
    private final List<Double> statusOverTls = new ArrayList<>();

    /**
     * What to run.
     *
     * @param caches the directory of Moorage's startup caches
     * @param settle the idle time before memory is read
     * @param tasks how many tasks the memory per task is measured with; 0 omits that figure
     * @param tls whether both systems use TLS and a token
     */
    public record Setup(Path launcher, Path caches, String nomad, Duration settle, int tasks, boolean tls) {}

    public NomadBenchmark(Setup setup, Report report) {
        this.setup = setup;
        this.report = report;
    }

    public void measure(Path folder, int rounds) throws IOException, InterruptedException {
        if (!NetworkNamespace.isClosed()) {
            throw new IllegalStateException("Nomad must run in a network namespace with only a loopback interface.");
        }
        try (var lines = new FirstLines(folder)) {
            for (int round = 1; round <= rounds; round++) {
                var directory = Files.createDirectory(folder.resolve(Integer.toString(round)));
                if (round % 2 == 0) {
                    runMoorage(directory, lines);
                }
                runNomad(directory, lines);
                if (round % 2 == 1) {
                    runMoorage(directory, lines);
                }
                report.progress("rounds", round, rounds);
            }
        }
        moorage.forEach((figure, ours) -> compare(figure.field, figure.title, figure, ours));
        if (setup.tls()) {
            compare(
                    "statusTls",
                    "list workloads over TLS",
                    Figure.STATUS,
                    moorage.getOrDefault(Figure.STATUS, List.of()));
        } else {
            compare("statusTls", "list workloads over TLS; Nomad without", Figure.STATUS, statusOverTls);
        }
    }

    private void runMoorage(Path directory, FirstLines lines) throws IOException, InterruptedException {
        try (var system =
                new MoorageContender(setup.launcher(), directory.resolve("moor"), setup.caches(), setup.tls())) {
            run(system, lines, moorage);
        }
        if (setup.tls()) {
            return;
        }
        try (var system = new MoorageContender(setup.launcher(), directory.resolve("tls"), setup.caches(), true)) {
            system.start();
            system.signIn();
            system.submit(0, lines.command(0), 1);
            lines.await(0);
            statusOverTls.addAll(Round.listMillis(system));
        }
    }

    private void runNomad(Path directory, FirstLines lines) throws IOException, InterruptedException {
        try (var system = new NomadContender(setup.nomad(), directory.resolve("nomad"), setup.tls())) {
            // This also reads the program from disk before its start is timed.
            report.put("nomad", system.version());
            run(system, lines, nomad);
        }
    }

    private void run(Contender system, FirstLines lines, Map<Figure, List<Double>> all)
            throws IOException, InterruptedException {
        new Round(system, lines, setup.settle())
                .run(setup.tasks())
                .forEach((figure, samples) ->
                        all.computeIfAbsent(figure, none -> new ArrayList<>()).addAll(samples));
    }

    private void compare(String field, String title, Figure figure, List<Double> ours) {
        double own = median(ours);
        double peer = median(nomad.getOrDefault(figure, List.of()));
        report.single(field, title + ": Moorage", own, figure.unit);
        report.single(field + "Nomad", title + ": Nomad", peer, figure.unit);
        report.single(field + "Ratio", title + ": ratio", own / peer, "");
    }

    private static double median(List<Double> values) {
        var sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }
}
