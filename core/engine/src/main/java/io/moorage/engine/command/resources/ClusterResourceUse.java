package io.moorage.engine.command.resources;

import io.moorage.api.AgentId;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Result;
import io.moorage.engine.state.ClusterState;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Stores what each agent's tasks hold of cluster resources, in the turn that changes it. A turn's effects follow its
 * commit, so no agent receives a launch that the registry does not count. Only the agent's own reports lower the amount,
 * or an operator who marks it gone.
 */
public final class ClusterResourceUse {
    private final Set<AgentId> changed = new LinkedHashSet<>();

    /** Follows one change that resulted in the given state. */
    public void follow(Change change, ClusterState after) {
        if (!after.decided().clusterResources().anyDeclared()) {
            return;
        }
        switch (change) {
            case LiveChange.TasksLaunched c -> changed.add(c.agentId());
            case LiveChange.TaskUpdated c -> changed.add(c.agentId());
            case LiveChange.TaskForgotten c -> changed.add(c.agentId());
            case LiveChange.ExecutorAdded c -> changed.add(c.agentId());
            case LiveChange.ExecutorRemoved c -> changed.add(c.agentId());
            case LiveChange.AgentConnected c -> changed.add(c.agentId());
            case DurableChange.ClusterResourceSet c -> after.agents().forEach(agent -> changed.add(agent.id()));
            default -> {}
        }
    }

    /** Ends a turn. */
    public Result.Outcome settle(ClusterState state) {
        if (changed.isEmpty()) {
            return Result.Outcome.NOTHING;
        }
        var stored = state.decided().clusterResources();
        var draft = new Result.Draft();
        for (var id : changed) {
            state.agent(id)
                    .map(agent -> stored.within(agent.used()))
                    .filter(held -> !held.equals(stored.heldOn(id)))
                    .ifPresent(held -> draft.change(new DurableChange.ClusterResourcesHeld(id, held)));
        }
        changed.clear();
        return draft.build();
    }
}
