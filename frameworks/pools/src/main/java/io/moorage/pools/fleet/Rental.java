package io.moorage.pools.fleet;

import io.moorage.api.ClusterId;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.NodeProvider;
import io.moorage.pools.model.PoolSpec;
import io.moorage.pools.model.PoolType;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * A stored machine, from the intent to create it until it can no longer appear at the provider.
 *
 * @param type empty for a machine that was found at the provider and whose ID names no type
 * @param sequence orders the requests of all pools
 * @param listed whether a list of the provider has included the machine
 * @param surplus whether the pool has deactivated the machine's agent, because the machine exceeds the maximum or the budget
 * @param claimedBy the restored cluster that requested the machine, or to which its agent has connected; see {@link Ownership}
 */
public record Rental(
        String id,
        String pool,
        Optional<String> type,
        Map<String, Double> resources,
        double pricePerHour,
        long sequence,
        Instant requestedAt,
        Instant joinBy,
        Phase phase,
        Instant phaseSince,
        Optional<String> providerId,
        boolean listed,
        boolean surplus,
        Optional<ClusterId> claimedBy) {
    public Rental {
        claimedBy = claimedBy == null ? Optional.empty() : claimedBy;
    }

    /** The progress of a rental. */
    public enum Phase {
        /** The machine may or may not exist. */
        REQUESTED,
        STARTING,
        /** The provider or an agent names the machine, but no request for it is stored. */
        FOUND,
        JOINED,
        /** The machine must be deleted. */
        TERMINATING,
        /** The provider has accepted the deletion. A late create call may still bring the machine back. */
        DELETED
    }

    static Rental requested(String id, PoolSpec pool, PoolType type, long sequence, Instant now) {
        return new Rental(
                id,
                pool.id(),
                Optional.of(type.name()),
                type.resources(),
                type.pricePerHour(),
                sequence,
                now,
                now.plus(pool.joinTimeout()),
                Phase.REQUESTED,
                now,
                Optional.empty(),
                false,
                false,
                Optional.empty());
    }

    /** A machine of an unknown type counts at the highest price, so that the budget holds. */
    static Rental found(String id, PoolSpec pool, Instant now) {
        var type = pool.typeOf(id);
        var priced =
                type.orElseGet(() -> Collections.max(pool.types(), Comparator.comparingDouble(PoolType::pricePerHour)));
        return new Rental(
                id,
                pool.id(),
                type.map(PoolType::name),
                priced.resources(),
                priced.pricePerHour(),
                0,
                now,
                now.plus(pool.joinTimeout()),
                Phase.FOUND,
                now,
                Optional.empty(),
                false,
                false,
                Optional.empty());
    }

    /** Returns whether the machine may exist. */
    public boolean live() {
        return phase != Phase.DELETED;
    }

    /** Returns whether the machine counts towards the maximum and the budget, as it does while a create call may still take effect. */
    boolean countsAt(Instant now) {
        return live() || (providerId.isEmpty() && now.isBefore(phaseSince.plus(NodeProvider.TIMEOUT)));
    }

    boolean starting() {
        return phase == Phase.REQUESTED || phase == Phase.STARTING;
    }

    /** Returns whether the join token has expired or the join timeout has passed. The two differ after a step of the clock. */
    boolean isOverdue(PoolSpec spec, Instant now) {
        return !now.isBefore(joinBy) || !now.isBefore(requestedAt.plus(spec.joinTimeout()));
    }

    /** Returns whether the definition no longer has the machine's type with these resources. */
    boolean isObsolete(PoolSpec spec) {
        return !type.flatMap(spec::type).map(PoolType::resources).equals(Optional.of(resources));
    }

    Rental in(Phase next, Instant now) {
        return with(next, now, providerId, listed, surplus);
    }

    Rental asSurplus(boolean beyondLimits) {
        return with(phase, phaseSince, providerId, listed, beyondLimits);
    }

    Rental claimed(ClusterId cluster) {
        return new Rental(
                id,
                pool,
                type,
                resources,
                pricePerHour,
                sequence,
                requestedAt,
                joinBy,
                phase,
                phaseSince,
                providerId,
                listed,
                surplus,
                Optional.of(cluster));
    }

    /** Returns a copy for a machine that the provider has reported. */
    Rental reported(Machine machine, boolean inList) {
        var next = phase == Phase.REQUESTED ? Phase.STARTING : phase;
        return with(next, phaseSince, Optional.of(machine.providerId()), listed || inList, surplus);
    }

    private Rental with(Phase next, Instant since, Optional<String> knownAs, boolean inList, boolean beyondLimits) {
        return new Rental(
                id,
                pool,
                type,
                resources,
                pricePerHour,
                sequence,
                requestedAt,
                joinBy,
                next,
                since,
                knownAs,
                inList,
                beyondLimits,
                claimedBy);
    }
}
