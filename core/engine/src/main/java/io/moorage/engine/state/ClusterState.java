package io.moorage.engine.state;

import io.moorage.api.AgentId;
import java.util.List;
import java.util.Optional;

/**
 * All that a master knows. Immutable: a turn makes a new one that shares what did not change.
 *
 * @param decided written only by durable changes; survives every master
 * @param live written only by live changes; gathered anew by each leader
 */
public record ClusterState(Decided decided, Live live) {
    public static final ClusterState EMPTY = new ClusterState(Decided.EMPTY, Live.EMPTY);

    /** The agent, if it has registered with this leader. */
    public Optional<LiveAgent> agent(AgentId id) {
        return decided.agent(id).flatMap(live::agent);
    }

    /**
     * Why nothing of an agent is offered to anybody, a sentence; empty while it may be. The one place that says so: the
     * allocation follows it change by change.
     */
    public Optional<String> whyNotOffered(AgentId id) {
        var admitted = decided.agent(id);
        if (admitted.isEmpty()) {
            return Optional.of("Agent '%s' not found.".formatted(id.value()));
        }
        if (admitted.get().standing() == AdmittedAgent.Standing.DOWN) {
            return admitted.get().withheld();
        }
        return live.agent(admitted.get()).filter(LiveAgent::connected).isEmpty()
                ? Optional.of("Agent '%s' is not connected to this master.".formatted(id.value()))
                : admitted.get().withheld();
    }

    /** All of which something may be offered. */
    public List<LiveAgent> offerableAgents() {
        return agents().stream()
                .filter(agent -> whyNotOffered(agent.id()).isEmpty())
                .toList();
    }

    /** All that have registered with this leader. */
    public List<LiveAgent> agents() {
        return live.agentPages().values().stream()
                .flatMap(page -> page.agents().values().stream())
                .toList();
    }

    /** Returns the awaited agents whose tasks are unknown. While there are any, a list of tasks is incomplete. */
    public List<AgentId> unknownAgents() {
        return live.awaited().keySet().stream()
                .filter(id -> agent(id).isEmpty() && !isDrained(id))
                .toList();
    }

    /** A drained agent has no tasks, and is often switched off. */
    private boolean isDrained(AgentId id) {
        return decided.agent(id)
                .filter(agent -> agent.drain().isPresent() && !agent.draining())
                .isPresent();
    }
}
