package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.discovery.catalog.Poller;
import io.moorage.discovery.catalog.Registration;
import io.moorage.discovery.catalog.Service;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses instances, and counts the requests and connections in progress on each. Thread-safe: once an update
 * has returned, every use of a withdrawn instance is counted. */
final class Balancer implements AutoCloseable {
    private static final int ATTEMPTS_MAX = 5;
    private static final long REVIEW_MILLIS = 100;
    private static final Duration AVOID_FAILED = Duration.ofSeconds(5);

    private final Map<String, Integer> active = new HashMap<>();
    private final Map<String, Long> withdrawnAt = new HashMap<>();
    private final Map<Service.Backend, Long> failedAt = new HashMap<>();
    private final RequestCounts counts;
    private final Reporter reporter;
    private final RequestQueues queues;
    private final Logins logins = new Logins();
    private volatile Routes routes = Routes.NONE;

    Balancer(RequestCounts counts) {
        this.counts = counts;
        reporter = new Reporter(new TrafficReports(() -> counts.take(routes::services), System.nanoTime()));
        queues = new RequestQueues(reporter::wake, counts);
    }

    Routes routes() {
        return routes;
    }

    Logins logins() {
        return logins;
    }

    synchronized void update(Routes changed) {
        routes = changed;
        logins.retain(changed::logins);
        queues.review();
        queues.retain(changed::scaledServices);
    }

    /** Begins to report to the masters, and to apply the time limits of queues on the loop. */
    void start(EventLoop loop, Registration registration, MasterApi masters, Poller routesPoller) {
        queues.start(routesPoller);
        reporter.start(queues, registration, masters);
        var unused = loop.scheduleWithFixedDelay(queues::review, REVIEW_MILLIS, REVIEW_MILLIS, TimeUnit.MILLISECONDS);
    }

    void awaitInstances(Catalog catalog) throws IOException {
        queues.awaitInstances(catalog);
    }

    /** Takes instances in turn. The route is looked up again for each attempt. */
    private final class RoundRobin implements Lease {
        private final Function<Routes, Optional<Routes.Route>> lookup;
        private final Affinity affinity;
        private Service.@Nullable Backend current;
        private int attempts;

        /** The instance that received the request and did not respond. */
        private Service.@Nullable Backend unresponsive;

        private RoundRobin(Function<Routes, Optional<Routes.Route>> lookup, Affinity affinity) {
            this.affinity = affinity;
            this.lookup = lookup;
        }

        @Override
        public void next(Executor loop, Consumer<Service.Backend> use, Consumer<Rejection> giveUp) {
            release();
            current = attempts++ == ATTEMPTS_MAX
                    ? null
                    : acquire(lookup, affinity, unresponsive).orElse(null);
            if (current == null) {
                giveUp.accept(new Rejection(502, "The service did not respond."));
            } else {
                use.accept(current);
            }
        }

        @Override
        public void spareLastInstance() {
            unresponsive = current;
        }

        @Override
        public void failed() {
            if (current != null) {
                avoid(current);
            }
        }

        @Override
        public void release() {
            if (current != null) {
                Balancer.this.release(current);
                current = null;
            }
        }
    }

    /** Moves on to the service that has taken over the route, instead of failing with the one that has given it up. */
    private final class Succession implements Lease {
        private final Function<Routes, Optional<Routes.Route>> lookup;
        private final RequestQueue.Kind kind;
        private final RequestLog.@Nullable Entry logged;
        private final Affinity affinity;
        private String service;
        private Lease lease;

        Succession(
                Routes.Route route,
                boolean queued,
                RequestQueue.Kind kind,
                Affinity affinity,
                Function<Routes, Optional<Routes.Route>> lookup,
                RequestLog.@Nullable Entry logged) {
            this.affinity = affinity;
            this.lookup = lookup;
            this.kind = kind;
            this.logged = logged;
            service = route.service;
            lease = leaseOf(service, queued, kind, affinity, lookup);
        }

        @Override
        public void next(Executor loop, Consumer<Service.Backend> use, Consumer<Rejection> giveUp) {
            lease.next(loop, use, rejection -> {
                var successor = lookup.apply(routes).filter(route -> !route.service.equals(service));
                if (successor.isEmpty()) {
                    giveUp.accept(rejection);
                    return;
                }
                lease.release();
                service = successor.get().service;
                if (logged != null) {
                    logged.route = successor.get();
                    logged.release = "";
                }
                lease = leaseOf(service, successor.get().scale.followsRequests(), kind, affinity, lookup);
                next(loop, use, giveUp);
            });
        }

        @Override
        public void failed() {
            lease.failed();
        }

        @Override
        public void spareLastInstance() {
            lease.spareLastInstance();
        }

        @Override
        public void addHeaders(HttpHeaders response) {
            affinity.setCookie(response);
        }

        @Override
        public void release() {
            lease.release();
        }
    }

    private Lease leaseOf(
            String service,
            boolean queued,
            RequestQueue.Kind kind,
            Affinity affinity,
            Function<Routes, Optional<Routes.Route>> lookup) {
        Function<Routes, Optional<Routes.Route>> own =
                current -> lookup.apply(current).filter(route -> route.service.equals(service));
        return queued
                ? queues.of(service).lease(() -> own.apply(routes), kind, affinity)
                : new RoundRobin(own, affinity);
    }

    /**
     * Returns the lease of a request that has been rewritten for its service.
     *
     * @param lookup finds the same route after a change, which may then lead to another service
     */
    Lease request(
            Routes.Route route,
            RequestHead head,
            RequestLog.Entry logged,
            Affinity affinity,
            Function<Routes, Optional<Routes.Route>> lookup)
            throws Rejection {
        boolean queued = route.scale.followsRequests() && !isProbe(route, head);
        if (queued || !route.port.backends().isEmpty()) {
            return new Succession(route, queued, RequestQueue.Kind.REQUEST, affinity, lookup, logged);
        }
        // A line that starts with '#' is also valid as Prometheus' metrics.
        throw route.scale.sleeps() && route.scale.retryAfterSeconds() == 0
                ? new Rejection(200, "# The service is asleep or starting. Requests for other paths wake it.")
                : new Rejection(503, "The service has no healthy instance.");
    }

    private static boolean isProbe(Routes.Route route, RequestHead head) {
        var message = head.message();
        return (head.isHead() || message.method().equals(HttpMethod.GET))
                && route.scale.ignore().contains(message.uri().split("\\?", 2)[0]);
    }

    /** Returns the lease of a TCP connection. It fails if its port has meanwhile got a login. */
    Lease connection(Function<Routes, Optional<Routes.Route>> any) {
        var lookup = any.andThen(found -> found.filter(route -> route.login.isEmpty()));
        var affinity = new Affinity();
        var current = lookup.apply(routes);
        var lease = current.filter(route -> route.scale.followsRequests())
                .<Lease>map(route -> new Succession(route, true, RequestQueue.Kind.CONNECTION, affinity, lookup, null))
                .orElseGet(() -> new RoundRobin(lookup, affinity));
        return current.isPresent() ? new CountedConnection(lease, counts.of(current.get())) : lease;
    }

    private synchronized Optional<Service.Backend> acquire(
            Function<Routes, Optional<Routes.Route>> lookup,
            Affinity affinity,
            Service.@Nullable Backend unresponsive) {
        var chosen = lookup.apply(routes)
                .flatMap(route -> unresponsive != null && lacksSpare(route.port.backends(), unresponsive)
                        ? Optional.of(unresponsive)
                        : affinity.candidates(route.instances, this::trusted)
                                .next(this::trusted)
                                .or(() -> route.next(any -> true)));
        chosen.ifPresent(affinity::chosen);
        chosen.ifPresent(backend -> active.merge(backend.key(), 1, Integer::sum));
        return chosen;
    }

    /** An instance that has left the route was stopped, and not crashed by a request. */
    private boolean lacksSpare(List<Service.Backend> backends, Service.Backend unresponsive) {
        return backends.contains(unresponsive)
                && backends.stream()
                                .filter(other -> !other.equals(unresponsive) && trusted(other))
                                .count()
                        < 2;
    }

    private synchronized void release(Service.Backend backend) {
        active.computeIfPresent(backend.key(), (key, count) -> count == 1 ? null : count - 1);
    }

    private synchronized void avoid(Service.Backend backend) {
        failedAt.put(backend, System.nanoTime());
    }

    private boolean trusted(Service.Backend backend) {
        var at = failedAt.get(backend);
        return at == null || System.nanoTime() - at > AVOID_FAILED.toNanos();
    }

    /** Returns the keys of withdrawn instances that are still in use, until the timeout. Call it periodically. */
    synchronized List<String> draining(Duration timeout) {
        long now = System.nanoTime();
        failedAt.keySet().removeIf(this::trusted);
        var withdrawn = Stream.concat(active.keySet().stream(), queues.inUse().stream())
                .filter(key -> !routes.keys().contains(key))
                .collect(Collectors.toSet());
        withdrawnAt.keySet().retainAll(withdrawn);
        return withdrawn.stream()
                .filter(key -> now - withdrawnAt.computeIfAbsent(key, first -> now) < timeout.toNanos())
                .toList();
    }

    /** Returns the keys of withdrawn instances that are in use by queues, however long that has lasted. */
    List<String> lingering() {
        return queues.inUse().stream()
                .filter(key -> !routes.keys().contains(key))
                .toList();
    }

    @Override
    public void close() {
        logins.close();
        reporter.close();
    }
}
