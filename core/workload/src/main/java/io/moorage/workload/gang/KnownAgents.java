package io.moorage.workload.gang;

import io.moorage.api.AgentId;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.workload.Entropy;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.RoleClaim;
import io.moorage.workload.offer.VolumeLocations;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The agents recently offered in one role, as they would be with no task running. */
final class KnownAgents {
    private static final Duration KEPT = Duration.ofMinutes(10);

    private final GangPlanner planner;
    private final Map<AgentId, Seen> agents = new LinkedHashMap<>();
    private final Map<List<?>, GangPlan> plans = new HashMap<>();

    private record Seen(AgentOffer idle, Instant at) {}

    KnownAgents(GangPlanner planner) {
        this.planner = planner;
    }

    void observe(Offer offer, Turn turn) {
        var before = Optional.ofNullable(agents.get(offer.agentId()))
                .map(seen -> seen.idle().remaining())
                .orElse(Resources.NONE);
        var total = offer.agentResources()
                .map(all -> idle(all, offer.role()))
                .orElseGet(() -> before.plus(offer.resources().minusUpTo(before)));
        agents.put(
                offer.agentId(),
                new Seen(
                        new AgentOffer(offer, turn.now())
                                .withRemaining(total)
                                .withVolumes(new VolumeLocations(turn.volumes())),
                        turn.now()));
        if (!total.equals(before)) {
            plans.clear();
        }
    }

    /** An idle agent lends all that the role may use, unless it is configured with fixed revocable ones. */
    private static Resources idle(Resources total, Role role) {
        return total.anyRevocable()
                ? total
                : total.plus(RoleClaim.of(role).usable(total).asRevocable());
    }

    void remove(AgentId agentId) {
        agents.remove(agentId);
        plans.clear();
    }

    void expire(Instant now) {
        agents.values().removeIf(seen -> seen.at().plus(KEPT).isBefore(now));
        plans.clear();
    }

    int size() {
        return agents.size();
    }

    /** Places a gang on the idle agents. If the plan is incomplete, waiting for tasks to finish will not help. */
    GangPlan plan(Gang gang) {
        return plans.computeIfAbsent(GangPlanner.shape(gang), shape -> planPreferring(gang, List.of()));
    }

    /** Places a gang on the idle agents, starting with those that have the most CPUs on offer. */
    GangPlan planPreferring(Gang gang, List<AgentOffer> offers) {
        var claim = gang.members().getFirst().spec().claim();
        var cpus = offers.stream()
                .collect(Collectors.toMap(
                        AgentOffer::agentId, offer -> offer.free(claim).thousandths(Resources.CPUS)));
        var idle = agents.values().stream()
                .map(Seen::idle)
                .sorted(Comparator.comparingLong(agent -> -cpus.getOrDefault(agent.agentId(), 0L)))
                .toList();
        return planner.plan(gang, idle, new Entropy(0));
    }
}
