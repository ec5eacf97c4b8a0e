package io.moorage.benchmarks.peer;

import io.moorage.benchmarks.cluster.FirstLines;
import io.moorage.benchmarks.report.ProcessFigures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One life of one system, from its start on an empty data directory. */
final class Round {
    private static final int REPEATS = 7;
    private static final int FIRST = 0;
    private static final int MANY = REPEATS + 1;
    private static final int SERVER = MANY + 1;
    private static final Duration GAP = Duration.ofMillis(300);

    enum Figure {
        STATUS("status", "list workloads", "ms"),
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
    private final Map<Figure, List<Double>> samples = new EnumMap<>(Figure.class);

    Round(Contender system, FirstLines lines, Duration settle) throws IOException {
        this.system = system;
        this.lines = lines;
        this.settle = settle;
        this.earlierProcesses = NetworkNamespace.processes();
    }

    Map<Figure, List<Double>> run(int tasks) throws IOException, InterruptedException {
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
        system.remove(SERVER);
        Thread.sleep(GAP);
        for (int number = 1; number <= REPEATS; number++) {
            add(Figure.WARM_LAUNCH, launchMillis(number));
            Thread.sleep(GAP);
        }
        samples.put(Figure.STATUS, listMillis(system));
        if (tasks > 0) {
            add(Figure.TASK_MEMORY, kibPerTask(tasks));
        }
        return samples;
    }

    /** Discards the first run, which may read the client from disk. */
    static List<Double> listMillis(Contender system) throws IOException, InterruptedException {
        var millis = new ArrayList<Double>();
        for (int i = 0; i <= REPEATS; i++) {
            long from = System.nanoTime();
            var output = system.list();
            millis.add((System.nanoTime() - from) / 1e6);
            if (!output.contains("bench")) {
                throw new IOException("The list lacks the benchmark's services: " + output);
            }
        }
        return millis.subList(1, millis.size());
    }

    private double launchMillis(int number) throws IOException, InterruptedException {
        long from = System.nanoTime();
        system.submit(number, lines.command(number), 1);
        return (lines.await(number).atNanos() - from) / 1e6;
    }

    private double kibPerTask(int tasks) throws IOException, InterruptedException {
        double before = settledMib();
        system.submit(MANY, lines.command(MANY), tasks);
        for (int i = 0; i < tasks; i++) {
            lines.await(MANY);
        }
        return (settledMib() - before) * 1024 / tasks;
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
