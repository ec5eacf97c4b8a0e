package io.moorage.master.taskhistory;

import io.moorage.api.AgentId;
import io.moorage.api.Quota;
import io.moorage.api.Role;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.state.LiveAgent;
import io.moorage.protocol.api.HistoryApi.CapacityChange;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the engine's changes of agents, quotas and weights to records of the history. */
final class CapacityChanges {
    private CapacityChanges() {}

    static Optional<CapacityChange> of(Change change, ClusterState after, Instant now) {
        return switch (change) {
            case LiveChange.AgentConnected c -> Optional.of(agent(c.agentId(), after, now));
            case LiveChange.AgentResourcesChanged c -> Optional.of(agent(c.agentId(), after, now));
            case LiveChange.AgentRemoved c -> Optional.of(agent(c.agentId(), after, now));
            case DurableChange.RoleQuotaSet c -> Optional.of(quota(c.role(), c.quota(), now));
            case DurableChange.RoleWeightSet c -> Optional.of(weight(c.role(), c.weight(), now));
            default -> Optional.empty();
        };
    }

    static CapacityChange quota(Role role, Quota quota, Instant now) {
        var amounts = new TreeMap<String, Double>();
        quota.guarantees().forEach((name, amount) -> amounts.put("guarantee." + name, amount.units()));
        quota.limits().forEach((name, amount) -> amounts.put("limit." + name, amount.units()));
        return new CapacityChange(now, "quota", role.value(), amounts, Map.of());
    }

    static CapacityChange weight(Role role, double weight, Instant now) {
        return new CapacityChange(
                now,
                "weight",
                role.value(),
                weight == DecidedRole.WEIGHT ? Map.of() : Map.of("weight", weight),
                Map.of());
    }

    private static CapacityChange agent(AgentId id, ClusterState after, Instant now) {
        var info = after.agent(id).map(LiveAgent::info);
        var attributes = new TreeMap<String, String>();
        info.ifPresent(agent -> {
            agent.attributes().forEach((name, value) -> attributes.put(name, value.toString()));
            attributes.put("hostname", agent.hostname());
        });
        return new CapacityChange(
                now,
                "agent",
                id.value(),
                info.map(agent -> TrackedTask.scalars(agent.resources())).orElse(Map.of()),
                attributes);
    }
}
