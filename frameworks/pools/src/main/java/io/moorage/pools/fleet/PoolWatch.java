package io.moorage.pools.fleet;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What this leader has observed of one pool's provider since the definition last changed. */
public final class PoolWatch {
    /** A single failed list is no reason to use a more expensive pool. */
    private static final int LIST_FAILURES_TOLERATED = 2;

    /** How long other pools wait for the first responses of this pool's provider. */
    private static final Duration FIRST_RESPONSE_WAIT = Duration.ofSeconds(10);

    final ProviderHealth health = new ProviderHealth();
    final Misfits misfits = new Misfits();
    Listing listing = Listing.NONE;
    List<Rental> unknown = List.of();
    boolean checked;
    Optional<Instant> firstCallAt = Optional.empty();

    PoolWatch() {}

    public ProviderHealth health() {
        return health;
    }

    public boolean checked() {
        return checked;
    }

    /** Returns whether the settings are valid and the existing machines are known. */
    public boolean ready() {
        return checked && listing.received();
    }

    boolean awaited(Instant now) {
        return !ready()
                && health.problem().isEmpty()
                && firstCallAt
                        .map(at -> now.isBefore(at.plus(FIRST_RESPONSE_WAIT)))
                        .orElse(true);
    }

    boolean canRent(String type, Instant now) {
        return ready()
                && health.failures(ProviderHealth.Step.LIST) <= LIST_FAILURES_TOLERATED
                && !health.delays(ProviderHealth.Step.CREATE, "", now)
                && !health.delays(ProviderHealth.Step.CAPACITY, type, now)
                && !health.delays(ProviderHealth.Step.JOIN, type, now);
    }
}
