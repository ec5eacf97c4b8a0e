package io.moorage.pools.fleet;

import io.moorage.api.machine.RentedAgent;
import io.moorage.pools.growth.DemandKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What this leader has observed of one machine. Losing it in a failover only restarts delays. */
final class MachineWatch {
    /** The machine's agent in the last complete survey. */
    Optional<RentedAgent> agent = Optional.empty();

    /** When the agent entered its current state. */
    Instant stateSince = Instant.EPOCH;

    /** Whether work has run on the machine. */
    boolean used;

    /** When the first of the latest lists that lack the machine was requested. */
    Optional<Instant> missingSince = Optional.empty();

    /** Whether no create call can have had an effect. */
    boolean certainlyAbsent;

    int failedCreates;
    Instant callAt = Instant.MIN;
    Optional<Instant> chargedUntil = Optional.empty();

    /** The demands for which the machine was rented, until it is used or returned. */
    Set<DemandKey> demands = Set.of();

    /** Those of the demands that the machine has not helped yet, as they were before it joined. */
    final Map<DemandKey, Backlog> unserved = new HashMap<>();

    void observe(Optional<RentedAgent> current, Instant now) {
        if (!current.map(RentedAgent::state).equals(agent.map(RentedAgent::state))) {
            stateSince = now;
        }
        if (current.isPresent() && current.get().state() == RentedAgent.State.ACTIVE) {
            // A task that ran between two surveys has moved the start of the idle time.
            var idleSince = current.get().idleSince();
            used |= idleSince.isEmpty()
                    || (is(RentedAgent.State.ACTIVE)
                            && !agent.flatMap(RentedAgent::idleSince).equals(idleSince));
        }
        agent = current;
    }

    boolean is(RentedAgent.State state) {
        return agent.filter(known -> known.state() == state).isPresent();
    }

    boolean hasBeen(RentedAgent.State state, Duration duration, Instant now) {
        return is(state) && !now.isBefore(stateSince.plus(duration));
    }

    /** Returns whether the machine has been idle for this long, nothing keeps it, and schedulers have had time to use it. */
    boolean returnable(Duration idle, Instant now) {
        return !kept()
                && (used || hasBeen(RentedAgent.State.ACTIVE, Scaler.LAUNCH_TIME, now))
                && (unserved.isEmpty() || idleFor(Scaler.LAUNCH_TIME, now))
                && idleFor(idle, now);
    }

    boolean idleFor(Duration duration, Instant now) {
        return agent.flatMap(RentedAgent::idleSince)
                .filter(since -> !now.isBefore(since.plus(duration)))
                .isPresent();
    }

    boolean kept() {
        return agent.filter(known -> !known.keptBy().isEmpty()).isPresent();
    }
}
