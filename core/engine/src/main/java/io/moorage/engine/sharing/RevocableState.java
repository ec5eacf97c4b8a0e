package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.LiveChange.RevocableKept.KeptAgent;
import io.moorage.engine.sharing.status.DemandKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the {@link RevocablePlanner} keeps between passes.
 *
 * @param nextCheck the earliest time at which the shares are compared again
 * @param belowSince since when each claimant has waited below its fair share
 * @param distrustedUntil until when nothing is evicted for a claimant that left its room unused
 */
record RevocableState(
        Instant nextCheck,
        Map<Claimant, Instant> belowSince,
        Map<Claimant, Instant> distrustedUntil,
        List<Claim> claims,
        List<Hold> holds) {
    static final RevocableState NONE = new RevocableState(Instant.MIN, Map.of(), Map.of(), List.of(), List.of());

    /**
     * The room that evictions make, or a hold has collected, for one claimant. An agent is in at most one claim or hold.
     *
     * @param earlierTasks the claimant's tasks that were on the agents already
     * @param open whether the victims have gone
     * @param deadline when the wait for the victims ends, or once it is open, the wait for a launch
     */
    record Claim(
            Claimant claimant,
            List<DemandKey> demands,
            List<AgentId> agents,
            List<TaskKey> victims,
            Set<TaskKey> earlierTasks,
            boolean open,
            Instant deadline) {
        Claim with(boolean nowOpen, Instant otherDeadline) {
            return new Claim(claimant, demands, agents, victims, earlierTasks, nowOpen, otherDeadline);
        }
    }

    /**
     * The agents that lend nothing until one demand fits. Without agents, it is the pause before that demand's next hold.
     *
     * @param waitingSince the start of the wait that it belongs to; a launch or a step of the clock starts another
     * @param awaitedRoles the roles whose tasks had to finish when the agents were chosen
     */
    record Hold(
            Claimant claimant,
            DemandKey demand,
            Instant waitingSince,
            List<AgentId> agents,
            Set<Role> awaitedRoles,
            Instant from,
            Instant until) {
        Hold movedTo(Hold other) {
            return new Hold(claimant, demand, waitingSince, other.agents, other.awaitedRoles, from, until);
        }

        /** Pauses for as long as it has lasted, so that holds that fail idle the agents at most half of the time. */
        Hold ended(Instant now) {
            return paused(now, Duration.between(from, now));
        }

        Hold paused(Instant now, Duration length) {
            return new Hold(claimant, demand, waitingSince, List.of(), Set.of(), now, now.plus(length));
        }
    }

    RevocableState {
        holds = List.copyOf(holds);
        belowSince = Map.copyOf(belowSince);
        distrustedUntil = Map.copyOf(distrustedUntil);
        claims = List.copyOf(claims);
    }

    List<KeptAgent> keptAgents() {
        var claimed = claims.stream()
                .flatMap(claim -> claim.agents().stream().map(id -> new KeptAgent(id, claim.claimant(), claim.open())));
        var held = holds.stream()
                .flatMap(hold -> hold.agents().stream().map(id -> new KeptAgent(id, hold.claimant(), false)));
        return Stream.concat(claimed, held).toList();
    }

    /** Returns the state after a step of the clock, with all delays restarted. */
    RevocableState restarted(Instant now) {
        return new RevocableState(
                now,
                Map.of(),
                distrustedUntil.keySet().stream()
                        .collect(Collectors.toMap(claimant -> claimant, claimant -> now.plus(Times.DISTRUSTED))),
                claims.stream()
                        .map(claim -> claim.with(claim.open(), now.plus(Times.READY_MAX)))
                        .toList(),
                holds);
    }
}
