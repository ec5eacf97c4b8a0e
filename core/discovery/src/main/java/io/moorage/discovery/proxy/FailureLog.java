package io.moorage.discovery.proxy;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Limits the warnings about failed requests to one for each service and period. Thread-safe. */
final class FailureLog {
    static final Duration PERIOD = Duration.ofSeconds(10);
    static final int SERVICES_MAX = 1_000;

    private final Map<String, Warned> byService = new HashMap<>();

    private record Warned(long atNanos, long failedSince) {
        boolean recent(long nowNanos) {
            return nowNanos - atNanos < PERIOD.toNanos();
        }
    }

    /** Returns the warning to log, or empty if this failure is only counted. */
    synchronized Optional<String> add(String service, int status, String cause, long nowNanos) {
        var last = byService.get(service);
        if (last != null && last.recent(nowNanos)) {
            byService.put(service, new Warned(last.atNanos(), last.failedSince() + 1));
            return Optional.empty();
        }
        if (last == null && byService.size() >= SERVICES_MAX) {
            byService.values().removeIf(warned -> !warned.recent(nowNanos));
            if (byService.size() >= SERVICES_MAX) {
                return Optional.empty();
            }
        }
        byService.put(service, new Warned(nowNanos, 0));
        var unlogged = last == null || last.failedSince() == 0
                ? ""
                : " Further failures since the last warning: %d.".formatted(last.failedSince());
        return Optional.of("A request to '%s' failed (status %d). %s%s".formatted(service, status, cause, unlogged));
    }
}
