package io.moorage.discovery.traefik;

import io.moorage.api.retry.BackoffPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The state of the certificates that Traefik orders. Traefik repeats a failed order at each change of any route, and
 * never otherwise. All tenants share the account's rate limits, so a host name that failed gets a pause. Thread-safe.
 *
 * <p>Traefik orders no certificate for a host name that a wildcard certificate covers, whichever role has that.
 */
final class AcmeHosts {
    private static final BackoffPolicy RETRY = BackoffPolicy.doubling(Duration.ofMinutes(1), Duration.ofHours(1));

    private final Map<String, Failure> failures = new HashMap<>();
    private Set<String> wanted = Set.of();
    private Set<String> certified = Set.of();

    private record Failure(String cause, Duration pause, Instant retryAt) {}

    synchronized void want(Set<String> hosts) {
        wanted = hosts;
        failures.keySet().retainAll(hosts);
    }

    /** Records the names of Traefik's valid certificates. */
    synchronized void certified(Set<String> names) {
        certified = names;
        failures.keySet().removeIf(this::isCertified);
    }

    synchronized void failed(String host, String cause, Instant now) {
        var last = Optional.ofNullable(failures.get(host));
        if (wanted.contains(host)
                && last.filter(failure -> now.isBefore(failure.retryAt())).isEmpty()) {
            var pause = last.map(Failure::pause).map(RETRY::after).orElse(RETRY.first());
            failures.put(host, new Failure(cause, pause, now.plus(pause)));
        }
    }

    /** Returns the host names for which Traefik may order a certificate now. */
    synchronized Set<String> ordering(Instant now) {
        var hosts = new HashSet<>(wanted);
        failures.forEach((host, failure) -> {
            if (now.isBefore(failure.retryAt())) {
                hosts.remove(host);
            }
        });
        return hosts;
    }

    /** Returns a message for each host name without a certificate. */
    synchronized Map<String, String> problems() {
        return wanted.stream()
                .filter(host -> !isCertified(host))
                .collect(Collectors.toMap(
                        host -> host,
                        host -> Optional.ofNullable(failures.get(host))
                                .map(failure -> "The ACME order failed, and is repeated %d min later: %.400s"
                                        .formatted(failure.pause().toMinutes(), failure.cause()))
                                .orElse("The ACME order is not complete yet.")));
    }

    private boolean isCertified(String host) {
        int dot = host.indexOf('.');
        return certified.contains(host) || (dot > 0 && certified.contains("*" + host.substring(dot)));
    }
}
