package io.moorage.benchmarks.frameworks;

import io.moorage.api.ContainerId;
import io.moorage.cli.client.FailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** What the agents of {@link AddressesBenchmark} have launched, written and received. Thread-safe. */
final class TemplateProgress {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    final AtomicInteger messages = new AtomicInteger();
    final AtomicInteger signals = new AtomicInteger();
    final AtomicInteger kills = new AtomicInteger();

    /** When an agent last applied a message to its address book. */
    volatile long appliedNanos;

    private final int tasks;
    private final List<Consumer<Boolean>> backends = new ArrayList<>();
    private final Map<ContainerId, Integer> addressesByTask = new HashMap<>();
    private final Map<Integer, Integer> tasksByAddresses = new HashMap<>();

    TemplateProgress(int tasks) {
        this.tasks = tasks;
    }

    synchronized void backendStarted(Consumer<Boolean> health) {
        backends.add(health);
        notifyAll();
    }

    synchronized void written(ContainerId id, int addresses) {
        var before = addressesByTask.put(id, addresses);
        if (before != null) {
            tasksByAddresses.merge(before, -1, Integer::sum);
        }
        if (tasksByAddresses.merge(addresses, 1, Integer::sum) == tasks) {
            notifyAll();
        }
    }

    /** Returns the functions that set each backend's health. */
    synchronized List<Consumer<Boolean>> awaitBackends(int count) throws InterruptedException {
        await("Not all backends have started.", () -> backends.size() >= count);
        return List.copyOf(backends);
    }

    /** Waits until the file of every task has this many addresses. */
    synchronized void awaitFiles(int addresses) throws InterruptedException {
        await(
                "Not all files have %d addresses.".formatted(addresses),
                () -> tasksByAddresses.getOrDefault(addresses, 0) == tasks);
    }

    private synchronized void await(String failure, BooleanSupplier done) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!done.getAsBoolean()) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                throw FailedException.refused(
                        failure,
                        "The benchmark waited %d s.".formatted(TIMEOUT.toSeconds()),
                        "Rerun with --data and check the master's log.");
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }
}
