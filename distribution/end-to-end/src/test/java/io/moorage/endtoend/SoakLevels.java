package io.moorage.endtoend;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Samples the heap, threads, descriptors and inodes of processes that no fault restarts, and finds those that keep growing. */
final class SoakLevels {
    /** A measure, with the growth that is noise whatever its size. */
    enum Measure {
        HEAP_KIB(128),
        THREADS(4),
        DESCRIPTORS(8),
        INODES(60);

        final long noise;

        Measure(long noise) {
            this.noise = noise;
        }
    }

    private record Series(String process, Measure measure) {
        @Override
        public String toString() {
            return process + " " + measure;
        }
    }

    private final List<WatchedProcess> processes;
    private final TestHost shell;
    private final Path directory;
    private final int toleranceFactor;
    private final Map<Series, List<Long>> samples = new LinkedHashMap<>();
    private final AtomicInteger count = new AtomicInteger();

    /** The directory receives every class histogram, to show what has grown. */
    SoakLevels(List<WatchedProcess> processes, TestHost shell, Path directory, int toleranceFactor) throws IOException {
        this.processes = processes;
        this.shell = shell;
        this.directory = Files.createDirectories(directory);
        this.toleranceFactor = toleranceFactor;
    }

    synchronized void sample() {
        try {
            for (var process : processes) {
                var histogram = process.histogram(shell);
                Files.writeString(directory.resolve("%s-%02d".formatted(process.name(), count.get())), histogram);
                add(process, Measure.HEAP_KIB, WatchedProcess.liveKib(histogram));
                add(process, Measure.THREADS, process.threads());
                add(process, Measure.DESCRIPTORS, process.descriptors());
                add(process, Measure.INODES, process.inodes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        count.incrementAndGet();
    }

    private void add(WatchedProcess process, Measure measure, long value) {
        samples.computeIfAbsent(new Series(process.name(), measure), series -> new ArrayList<>())
                .add(value);
    }

    boolean hasEnoughSamples() {
        return count.get() >= Trend.SAMPLES_MIN;
    }

    /** Prints a table, and returns the measures that keep growing, such as {@code leader THREADS}. */
    synchronized List<String> report() {
        var row = "%-20s %8s %8s %8s %8s %8s %9s  %s%n";
        var table = new StringBuilder(
                row.formatted(count + " samples", "First", "Early", "Middle", "Late", "Last", "Tolerance", "Result"));
        var growing = new ArrayList<String>();
        samples.forEach((series, values) -> {
            var trend = series.measure() == Measure.THREADS ? Trend.ofMinimums(values) : Trend.of(values);
            long tolerance = trend.tolerance(series.measure().noise, toleranceFactor);
            boolean grows = trend.keepsGrowing(tolerance);
            table.append(row.formatted(
                    series,
                    values.getFirst(),
                    trend.early(),
                    trend.middle(),
                    trend.late(),
                    values.getLast(),
                    tolerance,
                    grows ? "GROWS" : "level"));
            if (grows) {
                growing.add(series.toString());
            }
        });
        System.out.print(table);
        return growing;
    }
}
