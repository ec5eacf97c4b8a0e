package io.moorage.agent.runtime.forwarder;

import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the connections to services with a queue, and decides when the counts are reported. Thread-safe. */
final class ConnectionLedger {
    static final Duration REPEAT = Duration.ofSeconds(1);

    /** The pause between reports, which limits what a burst costs the master. */
    static final Duration GAP_MIN = Duration.ofMillis(20);

    private final Map<String, Service> services = new TreeMap<>();
    private long repeatedAtNanos;
    private long reportedAtNanos;
    private boolean anyUrgent;

    private static final class Service {
        final Map<Endpoint, Integer> byInstance = new HashMap<>();
        int open;
        int waiting;
        /** The waiting connections whose clients have stopped sending. Most of those have given up and connected again. */
        int ended;

        int peak;
        int reportedPeak;
        int reportedWaiting;
        long opened;
        boolean urgent;

        int countedWaiting() {
            return waiting - Math.max(0, ended - 1);
        }
    }

    ConnectionLedger(long nowNanos) {
        repeatedAtNanos = nowNanos - REPEAT.toNanos();
        reportedAtNanos = repeatedAtNanos;
    }

    /** Counts a new connection, until the entry is closed. */
    Entry add(String service) {
        return new Entry(service);
    }

    /** Returns the instances with an open connection. */
    synchronized Set<Endpoint> inUse() {
        return services.values().stream()
                .flatMap(service -> service.byInstance.keySet().stream())
                .collect(Collectors.toSet());
    }

    /** Blocks until counts are due, and returns them. */
    synchronized List<ConnectionCount> awaitCounts() throws InterruptedException {
        while (true) {
            long now = System.nanoTime();
            var counts = takeDue(now);
            if (!counts.isEmpty()) {
                return counts;
            }
            wait(
                    services.isEmpty()
                            ? 0
                            : 1 + Duration.ofNanos(nanosUntilDue(now)).toMillis());
        }
    }

    /** Returns all services once a second, and between those times the ones that may need more instances. */
    synchronized List<ConnectionCount> takeDue(long nowNanos) {
        if (services.isEmpty() || nanosUntilDue(nowNanos) > 0) {
            return List.of();
        }
        boolean all = nowNanos - repeatedAtNanos >= REPEAT.toNanos();
        repeatedAtNanos = all ? nowNanos : repeatedAtNanos;
        reportedAtNanos = nowNanos;
        anyUrgent = false;
        var counts = new ArrayList<ConnectionCount>();
        for (var each = services.entrySet().iterator(); each.hasNext(); ) {
            var entry = each.next();
            if (all || entry.getValue().urgent) {
                counts.add(take(entry.getKey(), entry.getValue()));
                if (counts.getLast().peak() == 0) {
                    each.remove();
                }
            }
        }
        return counts;
    }

    /** Takes back counts that did not reach the agent. */
    synchronized void restore(List<ConnectionCount> counts) {
        for (var count : counts) {
            var service = services.computeIfAbsent(count.service(), first -> new Service());
            service.opened += count.opened();
            service.peak = Math.max(service.peak, count.peak());
            hurry(service);
        }
    }

    private long nanosUntilDue(long nowNanos) {
        return anyUrgent
                ? reportedAtNanos + GAP_MIN.toNanos() - nowNanos
                : repeatedAtNanos + REPEAT.toNanos() - nowNanos;
    }

    private static ConnectionCount take(String name, Service service) {
        var count = new ConnectionCount(
                name,
                service.open,
                service.countedWaiting(),
                service.peak,
                service.opened,
                List.copyOf(service.byInstance.keySet()));
        service.reportedPeak = service.peak;
        service.reportedWaiting = count.waiting();
        service.peak = count.open() + count.waiting();
        service.opened = 0;
        service.urgent = false;
        return count;
    }

    private void changed(Service service) {
        service.peak = Math.max(service.peak, service.open + service.countedWaiting());
        if (service.peak > service.reportedPeak || service.countedWaiting() > service.reportedWaiting) {
            hurry(service);
        }
    }

    private void hurry(Service service) {
        service.urgent = true;
        if (!anyUrgent) {
            anyUrgent = true;
            notifyAll();
        }
    }

    /** One connection. It counts from its first attempt to connect or to wait. */
    final class Entry implements AutoCloseable {
        private final String name;
        private Optional<Endpoint> instance = Optional.empty();
        private boolean counted;
        private boolean waits;
        private boolean ended;

        private Entry(String name) {
            this.name = name;
        }

        /** Returns the first of the instances with the fewest connections, and counts this connection as open to it. */
        Endpoint choose(List<Endpoint> candidates) {
            synchronized (ConnectionLedger.this) {
                var service = leave();
                var chosen = Collections.min(
                        candidates, Comparator.comparing(one -> service.byInstance.getOrDefault(one, 0)));
                instance = Optional.of(chosen);
                service.byInstance.merge(chosen, 1, Integer::sum);
                service.open++;
                changed(service);
                return chosen;
            }
        }

        /** Counts the connection as waiting, unless the queue is full. Even then it shows that the service is needed. */
        boolean enqueue(int lengthMax, boolean clientHasEnded) {
            synchronized (ConnectionLedger.this) {
                var service = leave();
                waits = service.waiting < lengthMax;
                ended = waits && clientHasEnded;
                service.waiting += waits ? 1 : 0;
                service.ended += ended ? 1 : 0;
                service.peak = Math.max(service.peak, 1);
                changed(service);
                return waits;
            }
        }

        @Override
        public void close() {
            synchronized (ConnectionLedger.this) {
                if (waits || instance.isPresent()) {
                    leave();
                }
            }
        }

        private Service leave() {
            var service = services.computeIfAbsent(name, first -> new Service());
            service.opened += counted ? 0 : 1;
            service.waiting -= waits ? 1 : 0;
            service.ended -= ended ? 1 : 0;
            instance.ifPresent(old -> {
                service.open--;
                service.byInstance.computeIfPresent(old, (key, count) -> count == 1 ? null : count - 1);
            });
            counted = true;
            waits = false;
            ended = false;
            instance = Optional.empty();
            return service;
        }
    }
}
