package io.moorage.agent.runtime.forwarder;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The virtual addresses that tasks have connected to lately. The agent follows all instances of their services. Thread-safe. */
final class UsedAddresses {
    /** How long an address counts as used after its last connection has ended. */
    static final Duration RETENTION = Duration.ofHours(1);

    /**
     * How long connections wait for all instances. Without a wait, the first connections of all agents would go to the same few,
     * and stay there. It runs once for an address, so an outage of the agent or the masters delays no later connection.
     */
    static final Duration WAIT_MAX = Duration.ofSeconds(1);

    private static final Duration REPEAT = Duration.ofSeconds(10);

    private final Map<String, Long> usedAtNanos = new HashMap<>();
    private final Map<String, Long> requestedAtNanos = new HashMap<>();
    private final Map<String, Integer> open = new HashMap<>();
    private boolean due;

    /** Notes a connection until it is {@link #closed}, and returns how long it may wait for all instances. */
    synchronized Duration use(String address, boolean partial, long nowNanos) {
        open.merge(address, 1, Integer::sum);
        boolean first = usedAtNanos.put(address, nowNanos) == null;
        boolean requests = partial && requestedAtNanos.putIfAbsent(address, nowNanos) == null;
        if (first || requests) {
            hurry();
        }
        long waited = nowNanos - requestedAtNanos.getOrDefault(address, nowNanos);
        return partial && waited < WAIT_MAX.toNanos() ? WAIT_MAX.minusNanos(waited) : Duration.ZERO;
    }

    /** An open connection keeps the service followed, because only followers are asked before an instance is killed. */
    synchronized void closed(String address, long nowNanos) {
        open.computeIfPresent(address, (same, count) -> count == 1 ? null : count - 1);
        usedAtNanos.put(address, nowNanos);
    }

    /** Notes the partial addresses of a new table. The others wait again if they become partial. */
    synchronized void tableChanged(Set<String> partial) {
        requestedAtNanos.keySet().retainAll(partial);
    }

    /** Makes the next report due, also for one that did not reach the agent. */
    synchronized void hurry() {
        due = true;
        notifyAll();
    }

    /** Blocks until there is a new address, or for some seconds, and returns all. */
    synchronized Set<String> awaitReport() throws InterruptedException {
        long until = System.nanoTime() + REPEAT.toNanos();
        while (!due && until - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, until - System.nanoTime());
        }
        return take(System.nanoTime());
    }

    synchronized Set<String> take(long nowNanos) {
        due = false;
        usedAtNanos
                .entrySet()
                .removeIf(use -> nowNanos - use.getValue() > RETENTION.toNanos() && !open.containsKey(use.getKey()));
        requestedAtNanos.keySet().retainAll(usedAtNanos.keySet());
        return new HashSet<>(usedAtNanos.keySet());
    }
}
