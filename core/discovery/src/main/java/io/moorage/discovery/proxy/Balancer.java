package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Chooses instances, and counts the requests and connections in progress on each. Confined to the event loop. */
final class Balancer {
    static final int CONNECT_MILLIS = 2_000;
    static final int IDLE_SECONDS = 3_600;

    private static final int ATTEMPTS_MAX = 5;
    private static final Duration AVOID_FAILED = Duration.ofSeconds(5);

    private final Map<String, Integer> active = new HashMap<>();
    private final Map<String, Long> withdrawnAt = new HashMap<>();
    private final Map<Service.Backend, Long> failedAt = new HashMap<>();
    private Routes routes = Routes.NONE;

    /** A failure after which it is safe to try another instance. */
    static final class RetryableException extends IOException {
        private static final long serialVersionUID = 1;

        RetryableException(Throwable cause) {
            super(cause);
        }

        static <T> Future<T> wrap(Throwable cause) {
            return Future.failedFuture(new RetryableException(cause));
        }
    }

    Routes routes() {
        return routes;
    }

    void update(Routes changed) {
        routes = changed;
    }

    /** Runs an exchange with one instance of a route. The route is looked up again for each attempt. */
    Future<Void> forward(
            Function<Routes, Optional<Routes.Route>> lookup, Function<Service.Backend, Future<Void>> exchange) {
        return attempt(lookup, exchange, 1);
    }

    private Future<Void> attempt(
            Function<Routes, Optional<Routes.Route>> lookup,
            Function<Service.Backend, Future<Void>> exchange,
            int number) {
        var chosen =
                lookup.apply(routes).flatMap(route -> route.next(this::trusted).or(() -> route.next(any -> true)));
        if (chosen.isEmpty()) {
            return Future.failedFuture("no healthy instance");
        }
        var backend = chosen.get();
        active.merge(backend.key(), 1, Integer::sum);
        return Future.succeededFuture(backend)
                .compose(exchange)
                .andThen(done -> active.computeIfPresent(backend.key(), (key, count) -> count == 1 ? null : count - 1))
                .recover(error -> {
                    if (!(error instanceof RetryableException) || number == ATTEMPTS_MAX) {
                        return Future.failedFuture(error);
                    }
                    failedAt.put(backend, System.nanoTime());
                    return attempt(lookup, exchange, number + 1);
                });
    }

    private boolean trusted(Service.Backend backend) {
        var at = failedAt.get(backend);
        return at == null || System.nanoTime() - at > AVOID_FAILED.toNanos();
    }

    /** Returns the keys of withdrawn instances that are still in use, until the timeout. Call it periodically. */
    List<String> draining(Duration timeout) {
        long now = System.nanoTime();
        failedAt.keySet().removeIf(this::trusted);
        var withdrawn = active.keySet().stream()
                .filter(key -> !routes.keys().contains(key))
                .collect(Collectors.toSet());
        withdrawnAt.keySet().retainAll(withdrawn);
        return withdrawn.stream()
                .filter(key -> now - withdrawnAt.computeIfAbsent(key, first -> now) < timeout.toNanos())
                .toList();
    }
}
