package io.moorage.workload.volume;

import io.moorage.api.AgentId;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.api.scheduler.SchedulerEvent;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Why agents are not offered. It knows nothing unless the framework has the {@link ClusterAgent#LABEL}. */
final class AgentStates {
    private final Map<AgentId, ClusterAgent.State> states = new HashMap<>();
    private boolean complete;

    void update(SchedulerEvent.AgentsChanged event) {
        event.removed().forEach(states::remove);
        event.agents().forEach(agent -> states.put(agent.id(), agent.state()));
        complete |= event.complete();
    }

    boolean isActive(AgentId agent) {
        return states.get(agent) == ClusterAgent.State.ACTIVE;
    }

    /** Returns an adjective for an agent that is known to be out of service. */
    Optional<String> outOfService(AgentId agent) {
        var state = states.get(agent);
        return state == null
                ? Optional.of("unreachable").filter(absent -> complete)
                : Optional.of(state.name().toLowerCase(Locale.ROOT)).filter(name -> !isActive(agent));
    }
}
