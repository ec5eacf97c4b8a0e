package io.moorage.master.certificates;

import io.moorage.master.acme.AcmeClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the leader knows about the orders for one host name, and when the next is due. All times are stored and compared
 * with the system clock, so they hold after a failover and follow a step of the clock. Absent times are the epoch.
 *
 * @param directory the ACME service of the last attempt
 * @param pausesAll whether {@code retryAfter} applies to all host names
 */
record OrderState(
        Optional<Held> held,
        String directory,
        Instant attemptedAt,
        int failures,
        String error,
        Instant retryAfter,
        boolean pausesAll) {
    static final OrderState NONE = new OrderState(Optional.empty(), "", Instant.EPOCH, 0, "", Instant.EPOCH, false);
    static final Duration RETRY_AFTER_MAX = Duration.ofDays(7);

    /** By the number of failures. Let's Encrypt allows five failed validations of a name in an hour. */
    private static final List<Duration> PAUSES =
            Stream.of(10, 10, 60, 300, 900, 3_600).map(Duration::ofSeconds).toList();
    /** Let's Encrypt also suspends a name after too many failures in a row. */
    private static final int HOURLY_FAILURES_MAX = 24;

    private static final Duration PAUSE_MAX = Duration.ofHours(6);
    private static final Duration SHORT_LIFETIME = Duration.ofDays(10);
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /** A certificate. Its lifetime counts from {@code obtainedAt}, because some services backdate certificates. */
    record Held(CertificateChain chain, String directory, Instant obtainedAt) {
        Duration lifetime() {
            return Duration.between(obtainedAt, chain.notAfter());
        }

        Instant renewAt() {
            return chain.notAfter().minus(lifetime().dividedBy(lifetime().compareTo(SHORT_LIFETIME) < 0 ? 2 : 3));
        }

        boolean expiring(Instant now) {
            return now.isAfter(chain.notAfter().minus(lifetime().dividedBy(10)));
        }
    }

    OrderState started(String service, Instant now) {
        boolean same = service.equals(directory);
        return new OrderState(held, service, now, same ? failures : 0, same ? error : "", Instant.EPOCH, false);
    }

    OrderState issued(CertificateChain chain, Instant now) {
        return new OrderState(
                Optional.of(new Held(chain, directory, now)), directory, now, 0, "", Instant.EPOCH, false);
    }

    /** The cause can quote any web server, so only printable ASCII is kept. */
    OrderState failed(AcmeClient.Failed failure, Instant now) {
        return new OrderState(
                held,
                directory,
                now,
                failures + 1,
                "%.500s".formatted(failure.cause().replaceAll("[^!-~]+", " ")),
                Collections.min(List.of(failure.retryAfter().orElse(Instant.EPOCH), now.plus(RETRY_AFTER_MAX))),
                failure.allHosts());
    }

    OrderState withError(String text) {
        return new OrderState(held, directory, attemptedAt, failures, text, retryAfter, pausesAll);
    }

    Instant nextOrderAt(String service, Instant now) {
        var renewal = held.filter(one -> one.directory().equals(service) && !isFuture(one.obtainedAt(), now))
                .map(Held::renewAt)
                .orElse(Instant.EPOCH);
        return applies(service, now)
                ? Collections.max(List.of(renewal, retryAfter, attemptedAt.plus(pause())))
                : renewal;
    }

    /** Returns the time before which the service wants no order for any host name. */
    Instant allPausedUntil(String service, Instant now) {
        return pausesAll && applies(service, now) ? retryAfter : Instant.EPOCH;
    }

    /** Returns whether a route that came back would gain nothing from this state. */
    boolean obsolete(Instant now) {
        return held.filter(one -> now.isBefore(one.chain().notAfter())).isEmpty()
                && !now.isBefore(nextOrderAt(directory, now));
    }

    /** A single failure is not reported, unless the service has postponed the second attempt. */
    boolean failing() {
        return failures > 1 || (failures == 1 && retryAfter.isAfter(attemptedAt.plus(pause())));
    }

    private boolean applies(String service, Instant now) {
        return service.equals(directory) && !isFuture(attemptedAt, now);
    }

    /** A short-lived certificate gets ten attempts before it expires. */
    private Duration pause() {
        var pause = failures > HOURLY_FAILURES_MAX ? PAUSE_MAX : PAUSES.get(Math.min(failures, PAUSES.size() - 1));
        return held.filter(one -> one.directory().equals(directory))
                .map(one -> one.lifetime().dividedBy(20))
                .filter(share -> share.compareTo(pause) < 0)
                .orElse(pause);
    }

    /** A stored time is in the future if the clock was set back. */
    private static boolean isFuture(Instant stored, Instant now) {
        return stored.isAfter(now.plus(CLOCK_SKEW));
    }
}
