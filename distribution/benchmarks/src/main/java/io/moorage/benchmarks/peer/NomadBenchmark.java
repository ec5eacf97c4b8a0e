package io.moorage.benchmarks.peer;

import io.moorage.benchmarks.cluster.FirstLines;
import io.moorage.benchmarks.peer.Round.Figure;
import io.moorage.benchmarks.report.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts Moorage and Nomad one after the other, taking turns to go first, and reports medians and their ratios. */
public final class NomadBenchmark {
    private final Setup setup;
    private final Report report;

    /**
     * What to run.
     *
     * @param caches the directory that has the launcher's startup caches; without one, they are created first
     * @param settle the idle time before memory is read
     * @param tasks how many tasks the memory per task is measured with; 0 omits that figure
     * @param tls whether both systems use TLS and a token in every other round
     */
    public record Setup(Path launcher, Optional<Path> caches, String nomad, Duration settle, int tasks, boolean tls) {}

    /** The samples of both systems, either with or without TLS. */
    private record Samples(boolean tls, Map<Figure, List<Double>> moorage, Map<Figure, List<Double>> nomad) {
        Samples(boolean tls) {
            this(tls, new EnumMap<>(Figure.class), new EnumMap<>(Figure.class));
        }
    }

    /** One system of a round. */
    private record Side(Installer installer, Map<Figure, List<Double>> samples) {}

    private interface Installer {
        Contender install() throws IOException, InterruptedException;
    }

    public NomadBenchmark(Setup setup, Report report) {
        this.setup = setup;
        this.report = report;
    }

    public void measure(Path folder, int rounds) throws IOException, InterruptedException {
        if (!NetworkNamespace.isClosed()) {
            throw new IllegalStateException("Nomad must run in a network namespace with only a loopback interface.");
        }
        report.put("launcher", setup.launcher().toString());
        var caches = setup.caches().isPresent()
                ? setup.caches().get()
                : MoorageContender.createCaches(setup.launcher(), folder);
        var all = setup.tls() ? List.of(new Samples(false), new Samples(true)) : List.of(new Samples(false));
        try (var lines = new FirstLines(folder)) {
            for (int round = 0; round < rounds; round++) {
                var samples = all.get(round % all.size());
                var directory = folder.resolve(Integer.toString(round + 1));
                var sides = List.of(
                        new Side(() -> nomad(directory, samples.tls()), samples.nomad()),
                        new Side(
                                () -> new MoorageContender(
                                        setup.launcher(), directory.resolve("moor"), caches, samples.tls()),
                                samples.moorage()));
                int first = round / all.size() % 2;
                run(sides.get(first), sides.get(1 - first), lines);
                report.progress("rounds", round + 1, rounds);
            }
        }
        all.forEach(this::compare);
    }

    private Contender nomad(Path directory, boolean tls) throws IOException, InterruptedException {
        var system = new NomadContender(setup.nomad(), directory.resolve("nomad"), tls);
        // This also reads the program from disk before its start is timed.
        report.put("nomad", system.version());
        return system;
    }

    /** The first system idles while the second starts, so that their commands can alternate. */
    private void run(Side first, Side second, FirstLines lines) throws IOException, InterruptedException {
        try (var one = first.installer().install()) {
            var earlier = new Round(one, lines, setup.settle(), first.samples());
            earlier.launch();
            try (var other = second.installer().install()) {
                var later = new Round(other, lines, setup.settle(), second.samples());
                later.launch();
                Round.alternateCommands(List.of(earlier, later));
                later.measureTasks(setup.tasks());
            }
            earlier.measureTasks(setup.tasks());
        }
    }

    private void compare(Samples samples) {
        samples.moorage().forEach((figure, ours) -> {
            var field = figure.field + (samples.tls() ? "Tls" : "");
            var title = (samples.tls() ? "with TLS, " : "") + figure.title;
            double own = median(ours);
            double peer = median(samples.nomad().getOrDefault(figure, List.of()));
            report.single(field, title + ": Moorage", own, figure.unit);
            report.single(field + "Nomad", title + ": Nomad", peer, figure.unit);
            report.single(field + "Ratio", title + ": ratio", own / peer, "");
        });
    }

    private static double median(List<Double> values) {
        var sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }
}
