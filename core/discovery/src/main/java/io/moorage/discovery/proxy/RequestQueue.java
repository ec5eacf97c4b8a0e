package io.moorage.discovery.proxy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The requests and connections of one service that follows its requests. Each goes to the least busy instance, or waits
 * in order of arrival. Thread-safe.
 */
final class RequestQueue {
    /** Other instances are preferred for this long after a failure. */
    private static final long AVOID_NANOS = Duration.ofSeconds(5).toNanos();
    /** No instance is tried again sooner. It may still be starting. */
    private static final long RETRY_NANOS = Duration.ofMillis(100).toNanos();
    /** The requests that wait for certain instances and are passed at once. {@link #review} passes more. */
    private static final int PASSED_MAX = 100;

    private final Map<String, Integer> active = new HashMap<>();
    private final Map<Service.Backend, Long> failedAt = new HashMap<>();
    private final Deque<Ticket> waiting = new ArrayDeque<>();
    private final Runnable demandRose;
    private final Consumer<String> rejected;
    private int running;
    private int peak;
    private int reportedPeak;

    /** What a lease is for. */
    enum Kind {
        REQUEST,
        /** It is not limited by {@code concurrency}, because a client's pool may hold it open without using it. */
        CONNECTION
    }

    /**
     * @param demandRose called when the masters should get a report at once
     * @param rejected called with the limit that a request has reached
     */
    RequestQueue(Runnable demandRose, Consumer<String> rejected) {
        this.rejected = rejected;
        this.demandRose = demandRose;
    }

    /** @param route looks up the current route */
    Lease lease(Supplier<Optional<Routes.Route>> route, Kind kind, Affinity affinity) {
        return new Ticket(route, kind, affinity);
    }

    private final class Ticket implements Lease {
        private final Supplier<Optional<Routes.Route>> route;
        private final Kind kind;
        private final Affinity affinity;
        private Service.@Nullable Backend current;
        private @Nullable Callbacks callbacks;
        private long waitingSince;
        private boolean attempted;
        /** Whether it last waited for only some of the instances. */
        private boolean selective;

        /** Only the client's loop writes it. */
        private boolean released;

        Ticket(Supplier<Optional<Routes.Route>> route, Kind kind, Affinity affinity) {
            this.affinity = affinity;
            this.route = route;
            this.kind = kind;
        }

        @Override
        public void next(Executor loop, Consumer<Service.Backend> use, Consumer<Rejection> giveUp) {
            if (!released) {
                enter(this, new Callbacks(loop, use, giveUp));
            }
        }

        @Override
        public void failed() {
            avoid(this);
        }

        /** The repeated request waits for a replacement instead. */
        @Override
        public void spareLastInstance() {}

        @Override
        public void release() {
            if (!released) {
                released = true;
                leave(this);
            }
        }

        /** Passes a decision to the client's loop, so that no callback runs under the lock. */
        void deliver(Consumer<Callbacks> decision) {
            var own = callbacks;
            try {
                if (own != null) {
                    own.loop().execute(() -> {
                        if (!released) {
                            decision.accept(own);
                        }
                    });
                }
            } catch (RejectedExecutionException stopped) {
                // The proxy is closing its connections.
            }
        }
    }

    private record Callbacks(Executor loop, Consumer<Service.Backend> use, Consumer<Rejection> giveUp) {}

    private synchronized void enter(Ticket ticket, Callbacks callbacks) {
        vacate(ticket);
        ticket.callbacks = callbacks;
        if (ticket.attempted) {
            waiting.addFirst(ticket);
        } else {
            ticket.attempted = true;
            ticket.waitingSince = System.nanoTime();
            waiting.addLast(ticket);
        }
        dispatch();
        int limit = ticket.route.get().map(route -> route.scale.queue()).orElse(0);
        if (waiting.size() > limit && waiting.peekLast() == ticket) {
            waiting.removeLast();
            reject(ticket, "queue", "Too many requests are waiting for the service.", 1);
        }
        peak = Math.max(peak, running + waiting.size());
        if (peak > reportedPeak && (reportedPeak == 0 || !waiting.isEmpty())) {
            demandRose.run();
        }
    }

    private synchronized void leave(Ticket ticket) {
        if (ticket.current == null) {
            waiting.remove(ticket);
        }
        vacate(ticket);
        dispatch();
    }

    private void vacate(Ticket ticket) {
        if (ticket.current != null) {
            active.computeIfPresent(ticket.current.key(), (key, count) -> count == 1 ? null : count - 1);
            running--;
            ticket.current = null;
        }
    }

    private synchronized void avoid(Ticket ticket) {
        if (ticket.current != null) {
            failedAt.put(ticket.current, System.nanoTime());
        }
    }

    /** Serves or rejects waiting requests. Call it when routes have changed, and periodically. */
    synchronized void review() {
        long now = System.nanoTime();
        failedAt.values().removeIf(at -> now - at > AVOID_NANOS);
        for (var ticket : new ArrayList<>(waiting)) {
            if (decide(ticket, now)) {
                waiting.remove(ticket);
            }
        }
    }

    /** Leaves requests for another port, which may have other instances, to {@link #review}. */
    private void dispatch() {
        long now = System.nanoTime();
        int passed = 0;
        for (var tickets = waiting.iterator(); tickets.hasNext(); ) {
            var ticket = tickets.next();
            if (decide(ticket, now)) {
                tickets.remove();
            } else if (!ticket.selective || ++passed > PASSED_MAX) {
                break;
            }
        }
        if (waiting.size() > 1 && waiting.getLast().kind == Kind.CONNECTION && decide(waiting.getLast(), now)) {
            waiting.removeLast();
        }
    }

    /** Returns false if the ticket must continue to wait. */
    private boolean decide(Ticket ticket, long now) {
        var route = ticket.route.get().orElse(null);
        var scale = route == null ? Scale.NONE : route.scale;
        int limit = ticket.kind == Kind.REQUEST && scale.followsRequests() ? scale.concurrency() : Integer.MAX_VALUE;
        var chosen = route == null ? null : choose(ticket, route.instances, limit, now);
        if (chosen != null) {
            ticket.current = chosen;
            ticket.affinity.chosen(chosen);
            active.merge(chosen.key(), 1, Integer::sum);
            running++;
            ticket.deliver(callbacks -> callbacks.use().accept(chosen));
        } else if (!scale.followsRequests()) {
            reject(ticket, "stopped", "The service has no healthy instance.", 1);
        } else if (scale.retryAfterSeconds() > 0) {
            reject(ticket, "start", "The service failed to start.", scale.retryAfterSeconds());
        } else if (now - ticket.waitingSince > TimeUnit.SECONDS.toNanos(scale.waitSeconds())) {
            reject(ticket, "wait", "No instance of the service became available in time.", 1);
        } else {
            return false;
        }
        return true;
    }

    /** A new client does not wait for busy canaries, because the service grows only by instances of the old release. */
    private Service.@Nullable Backend choose(Ticket ticket, Rotation instances, int limit, long now) {
        var candidates = ticket.affinity.candidates(instances, backend -> !failedAt.containsKey(backend));
        var chosen = leastBusy(candidates, limit, now);
        if (chosen == null && ticket.affinity.isNew() && candidates == instances.canaries) {
            candidates = instances.all;
            chosen = leastBusy(candidates, limit, now);
        }
        ticket.selective = candidates != instances.all;
        return chosen;
    }

    /** Equally busy instances take turns, so that a canary gets its share of a light load. */
    private Service.@Nullable Backend leastBusy(Rotation.Group group, int limit, long now) {
        var backends = group.backends;
        int turn = group.turn();
        Service.Backend best = null;
        long bestRank = Long.MAX_VALUE;
        for (int i = 0; i < backends.size(); i++) {
            var backend = backends.get(Math.floorMod(turn + i, backends.size()));
            int busy = active.getOrDefault(backend.key(), 0);
            var failed = failedAt.get(backend);
            long rank = busy + (failed == null ? 0L : Integer.MAX_VALUE);
            if (busy < limit && rank < bestRank && (failed == null || now - failed >= RETRY_NANOS)) {
                best = backend;
                bestRank = rank;
            }
        }
        if (best != null) {
            group.advance();
        }
        return best;
    }

    private void reject(Ticket ticket, String cause, String message, int retryAfterSeconds) {
        rejected.accept(cause);
        ticket.deliver(callbacks -> callbacks.giveUp().accept(Rejection.unavailable(message, retryAfterSeconds)));
    }

    synchronized boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** Returns the keys of the instances that are in use. */
    synchronized Set<String> inUse() {
        return new HashSet<>(active.keySet());
    }

    /** Returns the load since the last report, or empty if the masters already know that there is none. */
    synchronized Optional<ObjectNode> report() {
        if (peak == 0 && reportedPeak == 0) {
            return Optional.empty();
        }
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("running", running)
                .put("waiting", waiting.size())
                .put("peak", peak);
        reportedPeak = peak;
        peak = running + waiting.size();
        return Optional.of(json);
    }

    /** Makes sure that a report follows one that the masters did not get. */
    synchronized void unreported() {
        reportedPeak = Math.max(1, reportedPeak);
    }
}
