package io.moorage.pools.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.pools.model.PoolSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A stored pool.
 *
 * @param definition the definition as the operator wrote it
 * @param reached whether the provider has ever listed machines with these settings
 * @param boot how long recent machines took to join
 * @param removeAt when the pool removes itself
 */
public record Pool(
        PoolSpec spec,
        JsonNode definition,
        Phase phase,
        boolean reached,
        Optional<Duration> boot,
        Optional<Instant> removeAt) {
    public Pool {
        removeAt = removeAt == null ? Optional.empty() : removeAt;
    }

    /** The progress of a pool's removal. */
    public enum Phase {
        ACTIVE,
        /** Its machines are returned, except those that hold data. */
        REMOVED,
        /** All its machines are returned. */
        PURGED,
        /** The provider lists no machine. The pool is hidden, and remains while a deleted machine could still appear. */
        CLEARED
    }

    public String id() {
        return spec.id();
    }

    public boolean active() {
        return phase == Phase.ACTIVE;
    }

    public Pool in(Phase next) {
        return new Pool(spec, definition, next, reached, boot, removeAt);
    }

    Pool asReached() {
        return new Pool(spec, definition, phase, true, boot, removeAt);
    }

    Pool withBoot(Duration measured) {
        return new Pool(
                spec,
                definition,
                phase,
                reached,
                Optional.of(boot.map(old -> old.plus(measured).dividedBy(2)).orElse(measured)),
                removeAt);
    }
}
