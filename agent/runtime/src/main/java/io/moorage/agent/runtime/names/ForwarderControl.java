package io.moorage.agent.runtime.names;

import io.moorage.agent.runtime.forwarder.ForwarderProcess;
import io.moorage.agent.runtime.forwarder.ForwardingTable;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Grant;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides when the forwarder starts, reloads and stops. Changed by one thread, which it blocks. */
final class ForwarderControl {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

    /** Longer than the pause between a service's failing instances, each of which would start a new forwarder. */
    private static final Duration IDLE_MAX = Duration.ofMinutes(5);

    private final ForwarderProcess process;
    private final Consumer<String> problems;
    private volatile Optional<ForwardingTable> served = Optional.empty();
    private volatile Set<ForwardingTable.Endpoint> routed = Set.of();
    private boolean failing;
    private long failedAtNanos;
    private long usedAtNanos = System.nanoTime();

    /** @param problems receives the cause of the first failure, and an empty text when the forwarder works again */
    ForwarderControl(ForwarderProcess process, Consumer<String> problems) {
        this.process = process;
        this.problems = problems;
    }

    boolean running() {
        return process.running().isPresent();
    }

    /** Returns whether the forwarder could not be started. One that only has an old table still serves. */
    boolean unavailable() {
        return failing && !running();
    }

    boolean hasQueues() {
        return served.filter(table -> !table.queues().isEmpty()).isPresent();
    }

    boolean serves(Grant grant) {
        return served.filter(table -> table.grants().contains(grant)).isPresent();
    }

    /** Returns the test whether an instance is in the served table, or has a request in progress. Any thread may call it. */
    Predicate<ForwardingTable.Endpoint> inUse() {
        // In this order: an instance that has left the table gets no new connection.
        var listed = routed;
        var busy = Set.copyOf(process.busy());
        return instance -> listed.contains(instance) || busy.contains(instance);
    }

    /** Applies a table. Without one, only keeps the forwarder of the previous run alive for its tasks. */
    void apply(Optional<ForwardingTable> table, boolean anyTasks) {
        if (unavailable() && System.nanoTime() - failedAtNanos < RETRY_INTERVAL.toNanos()) {
            return;
        }
        try {
            if (table.isPresent()) {
                serve(table.get(), anyTasks);
            } else if (anyTasks) {
                process.revive();
            }
            if (failing) {
                failing = false;
                problems.accept("");
            }
        } catch (IOException e) {
            setServed(Optional.empty());
            failedAtNanos = System.nanoTime();
            if (!failing) {
                failing = true;
                problems.accept(String.valueOf(e.getMessage()));
            }
        }
    }

    private void serve(ForwardingTable table, boolean anyTasks) throws IOException {
        boolean running = running();
        if (anyTasks) {
            usedAtNanos = System.nanoTime();
        }
        if (!running && table.routes().isEmpty()) {
            setServed(Optional.empty());
        } else if (System.nanoTime() - usedAtNanos > IDLE_MAX.toNanos()) {
            stop();
        } else if (!running || !served.equals(Optional.of(table))) {
            process.serve(table);
            setServed(Optional.of(table));
        }
    }

    void stop() throws IOException {
        setServed(Optional.empty());
        process.stop();
    }

    private void setServed(Optional<ForwardingTable> table) {
        served = table;
        routed = table.stream()
                .flatMap(known -> known.routes().values().stream())
                .flatMap(List::stream)
                .collect(Collectors.toSet());
    }
}
