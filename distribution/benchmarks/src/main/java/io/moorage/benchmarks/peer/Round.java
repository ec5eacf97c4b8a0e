package io.moorage.benchmarks.peer;

import io.moorage.benchmarks.cluster.FirstLines;
import io.moorage.benchmarks.report.ProcessFigures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One life of one system, from its start on an empty data directory. */
final class Round {
    private static final int REPEATS = 3;
    private static final int FIRST = 0;
    private static final int SCALED = 1;
    private static final int MANY = REPEATS + 1;
    private static final int SERVER = MANY + 1;
    private static final Duration GAP = Duration.ofMillis(200);

    enum Figure {
        STATUS("status", "list workloads", "ms"),
        DESCRIBE("describe", "describe", "ms"),
        LOGS("logs", "logs", "ms"),
        EXPLAIN("explain", "explain", "ms"),
        UNCHANGED_RUN("unchangedRun", "run of an unchanged file", "ms"),
        SCALE("scale", "scale", "ms"),
        START("start", "start until ready", "ms"),
        FIRST_LAUNCH("firstLaunch", "first launch", "ms"),
        FIRST_RUN("firstRun", "first run of a service's file, until healthy", "ms"),
        IDLE_MEMORY("idleMemory", "idle memory", "MiB"),
        WARM_LAUNCH("warmLaunch", "warm launch", "ms"),
        TASK_MEMORY("taskMemory", "memory per task", "KiB");

        final String field;
        final String title;
        final String unit;

        Figure(String field, String title, String unit) {
            this.field = field;
            this.title = title;
            this.unit = unit;
        }
    }

    private final Contender system;
    private final FirstLines lines;
    private final Duration settle;
    private final Set<ProcessHandle> earlierProcesses;
    private final Map<Figure, List<Double>> samples;

    /** Adds its measurements to {@code samples}. */
    Round(Contender system, FirstLines lines, Duration settle, Map<Figure, List<Double>> samples) throws IOException {
        this.samples = samples;
        this.system = system;
        this.lines = lines;
        this.settle = settle;
        this.earlierProcesses = NetworkNamespace.processes();
    }

    /** Starts the system, and leaves the web server and a few services running. */
    void launch() throws IOException, InterruptedException {
        long from = System.nanoTime();
        system.start();
        add(Figure.START, (System.nanoTime() - from) / 1e6);
        system.signIn();
        add(Figure.FIRST_LAUNCH, launchMillis(FIRST));
        Thread.sleep(GAP);
        system.remove(FIRST);
        add(Figure.IDLE_MEMORY, settledMib());
        from = System.nanoTime();
        system.runServer(SERVER);
        add(Figure.FIRST_RUN, (System.nanoTime() - from) / 1e6);
        Thread.sleep(GAP);
        for (int number = 1; number <= REPEATS; number++) {
            add(Figure.WARM_LAUNCH, launchMillis(number));
            Thread.sleep(GAP);
        }
    }

    /** Times each command in the systems in turn. Discards the first run, which may read the client from disk. */
    static void alternateCommands(List<Round> rounds) throws IOException, InterruptedException {
        for (int run = 0; run < REPEATS; run++) {
            for (var command : Contender.Command.values()) {
                for (var round : rounds) {
                    double millis = round.commandMillis(command);
                    if (run > 0) {
                        round.add(figureOf(command), millis);
                    }
                }
            }
        }
        for (int instances = 2; instances <= REPEATS; instances++) {
            for (var round : rounds) {
                round.scale(instances);
            }
        }
    }

    private static Figure figureOf(Contender.Command command) {
        return switch (command) {
            case LIST -> Figure.STATUS;
            case DESCRIBE -> Figure.DESCRIBE;
            case LOGS -> Figure.LOGS;
            case EXPLAIN -> Figure.EXPLAIN;
            case RUN_UNCHANGED -> Figure.UNCHANGED_RUN;
        };
    }

    private double commandMillis(Contender.Command command) throws IOException, InterruptedException {
        long from = System.nanoTime();
        var output = system.run(command, SERVER);
        double millis = (System.nanoTime() - from) / 1e6;
        var expected = switch (command) {
            case LIST, DESCRIBE, EXPLAIN -> "bench";
            case LOGS -> Contender.GREETING;
            case RUN_UNCHANGED -> ""; // Nomad prints only the ID of an evaluation.
        };
        if (!output.contains(expected)) {
            throw new IOException("The output of %s lacks '%s': %s".formatted(command, expected, output));
        }
        return millis;
    }

    private void scale(int instances) throws IOException, InterruptedException {
        long from = System.nanoTime();
        system.scale(SCALED, instances);
        add(Figure.SCALE, (System.nanoTime() - from) / 1e6);
        lines.await(SCALED);
        Thread.sleep(GAP);
    }

    private double launchMillis(int number) throws IOException, InterruptedException {
        long from = System.nanoTime();
        system.submit(number, lines.command(number), 1);
        return (lines.await(number).atNanos() - from) / 1e6;
    }

    /** Does nothing without tasks. No system that was started later may still run. */
    void measureTasks(int tasks) throws IOException, InterruptedException {
        if (tasks == 0) {
            return;
        }
        double before = settledMib();
        system.submit(MANY, lines.command(MANY), tasks);
        for (int i = 0; i < tasks; i++) {
            lines.await(MANY);
        }
        add(Figure.TASK_MEMORY, (settledMib() - before) * 1024 / tasks);
    }

    /** The proportional set size of all that the system has started, except the tasks themselves. */
    private double settledMib() throws IOException, InterruptedException {
        Thread.sleep(settle);
        return NetworkNamespace.processes().stream()
                .filter(process -> !earlierProcesses.contains(process))
                .filter(process -> !process.info().command().orElse("").endsWith("/sleep"))
                .mapToDouble(process -> new ProcessFigures(process.pid()).proportionalMib())
                .sum();
    }

    private void add(Figure figure, double value) {
        samples.computeIfAbsent(figure, none -> new ArrayList<>()).add(value);
    }
}
