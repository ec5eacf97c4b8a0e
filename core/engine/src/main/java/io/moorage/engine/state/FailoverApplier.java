package io.moorage.engine.state;

import java.time.Instant;
import java.util.Optional;

/** Combines a new leader's first state with the previous leader's agents and tasks. */
public final class FailoverApplier {
    private FailoverApplier() {}

    /**
     * Returns {@code first} with the last known state of each awaited agent, marked as disconnected. Offers and
     * scheduler connections are not inherited. The cost depends on the number of agents, not of tasks.
     */
    public static ClusterState inherit(ClusterState first, ClusterState previous, Instant now) {
        var draft = new LiveDraft(previous.decided(), previous.live());
        for (var agent : previous.agents()) {
            if (!first.live().awaited().containsKey(agent.id())) {
                LiveAppliers.agentRemoved(draft, agent.id());
            } else if (agent.connected()) {
                draft.agent(agent.id(), inherited -> inherited.disconnectedAt = Optional.of(now));
            }
        }
        var combined = new LiveDraft(first.decided(), first.live());
        combined.agentPages = draft.agentPages;
        for (var framework : draft.frameworks.values()) {
            if (!framework.tasks().isEmpty() || !framework.used().isEmpty()) {
                combined.framework(framework.id(), inherited -> {
                    inherited.tasks = framework.tasks();
                    inherited.used = framework.used();
                });
            }
        }
        return new ClusterState(first.decided(), combined.build());
    }
}
