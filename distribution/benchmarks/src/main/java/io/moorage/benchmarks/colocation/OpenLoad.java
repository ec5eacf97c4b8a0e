package io.moorage.benchmarks.colocation;

import io.moorage.benchmarks.cluster.HttpConnection;
import io.moorage.benchmarks.report.Figures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/**
 * Sends requests at times that are fixed beforehand. Latency counts from the planned time, so a stall of the service
 * or of this generator counts against every request that it delays.
 */
final class OpenLoad {
    /** The CPU time of one request. */
    static final double REQUEST_SECONDS = 0.002;

    static final double USE_MIN = 1 / 5.0;
    static final double USE_MAX = 2 / 3.0;
    private static final double PERIOD_SECONDS = 10;
    private static final int CONNECTIONS_PER_CPU = 16;
    private static final Duration LATE_MAX = Duration.ofMinutes(2);

    /** Leaves time to open the connections. */
    private static final Duration LEAD = Duration.ofMillis(100);

    private final long[] arrivals;
    private final long startNanos = System.nanoTime() + LEAD.toNanos();
    private final AtomicInteger next = new AtomicInteger();
    private final List<FutureTask<Figures>> senders = new ArrayList<>();

    /** Starts sending. */
    OpenLoad(int port, String path, int cpus, long[] arrivals) {
        this.arrivals = arrivals.clone();
        for (int i = 0; i < CONNECTIONS_PER_CPU * cpus; i++) {
            senders.add(new FutureTask<>(() -> send(port, path)));
            Thread.ofPlatform().daemon().name("load-" + i).start(senders.getLast());
        }
    }

    /** Returns Poisson arrivals in nanoseconds, at a rate that moves between the lowest and the highest use. */
    static long[] arrivals(int cpus, int seconds, long seed) {
        var random = new Random(seed);
        var times = LongStream.builder();
        double peakRate = USE_MAX * cpus / REQUEST_SECONDS;
        // Thinning: Lewis and Shedler, "Simulation of nonhomogeneous Poisson processes by thinning", 1979.
        for (double time = 0; time < seconds; time += random.nextExponential() / peakRate) {
            double wave = (1 - Math.cos(2 * Math.PI * time / PERIOD_SECONDS)) / 2;
            if (random.nextDouble() * USE_MAX < USE_MIN + wave * (USE_MAX - USE_MIN)) {
                times.add(Math.round(time * 1e9));
            }
        }
        return times.build().toArray();
    }

    long startNanos() {
        return startNanos;
    }

    private Figures send(int port, String path) throws IOException {
        var latencies = new Figures();
        try (var connection = new HttpConnection(port)) {
            for (int index = next.getAndIncrement(); index < arrivals.length; index = next.getAndIncrement()) {
                long due = startNanos + arrivals[index];
                while (due - System.nanoTime() > 0) {
                    LockSupport.parkNanos(due - System.nanoTime());
                }
                int status = connection.get(path).status();
                if (status != 200) {
                    throw new IOException("The service returned status " + status);
                }
                latencies.add(System.nanoTime() - due);
            }
        }
        return latencies;
    }

    /** Waits for the last response and returns all latencies. Call after the last arrival. */
    Figures await() throws IOException, InterruptedException {
        var all = new Figures();
        long deadline = System.nanoTime() + LATE_MAX.toNanos();
        try {
            for (var sender : senders) {
                all.addAll(sender.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("The benchmark's service failed or stalled: " + e, e);
        }
        return all;
    }
}
