package io.moorage.simulation;

import java.io.PrintStream;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** Runs many seeds on all cores. It continues after a failure, and prints each failure and its own progress. */
final class Sweep {
    private static final int PROGRESS_EVERY = 250;

    /** Later failures are printed without their trace. */
    private static final int TRACES_MAX = 10;

    private final PrintStream out;
    private final SortedMap<Long, String> failures = new TreeMap<>();
    private final long startNanos = System.nanoTime();

    private Sweep(PrintStream out) {
        this.out = out;
    }

    /** Returns the first line of each failure by its seed. */
    static SortedMap<Long, String> run(long first, long count, LongConsumer simulation, PrintStream out) {
        var sweep = new Sweep(out);
        // Seeds finish in order from block to block, so a stopped sweep can resume after the last block that it
        // printed.
        for (long from = first; from < first + count; from += PROGRESS_EVERY) {
            long end = Math.min(from + PROGRESS_EVERY, first + count);
            LongStream.range(from, end).parallel().forEach(seed -> {
                try {
                    simulation.accept(seed);
                } catch (AssertionError | RuntimeException e) {
                    sweep.failed(seed, e);
                }
            });
            sweep.printProgress(first, end - 1);
        }
        return sweep.failures;
    }

    private synchronized void failed(long seed, Throwable failure) {
        var cause =
                String.valueOf(failure.getMessage()).strip().lines().findFirst().orElse("");
        failures.put(seed, cause);
        out.printf("Seed %d failed: %s%n", seed, cause);
        if (failures.size() <= TRACES_MAX) {
            failure.printStackTrace(out);
        }
    }

    private synchronized void printProgress(long first, long last) {
        out.printf(
                "Seeds %d to %d are done after %d s (%d s of CPU time). %d failed: %s%n",
                first,
                last,
                Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(),
                ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .orElse(Duration.ZERO)
                        .toSeconds(),
                failures.size(),
                failures.keySet());
    }
}
