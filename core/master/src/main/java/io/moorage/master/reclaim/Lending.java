package io.moorage.master.reclaim;

import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;

/**
 * Splits resources into those that are allocated from an agent's total and those that are only lent. Lent resources
 * are revocable and overlap free or requested ones, so a total that included them could exceed the capacity. An agent
 * that is configured with revocable resources lends nothing, because they are a part of its total.
 */
public final class Lending {
    private Lending() {}

    public static boolean revocable(TaskInfo task) {
        return task.resources().anyRevocable()
                || task.executor()
                        .filter(executor -> executor.resources().anyRevocable())
                        .isPresent();
    }

    /** Returns the part of the held resources that counts against the agent's total. */
    public static Resources allocated(LiveAgent agent, Resources held) {
        return held.anyRevocable() && !agent.info().resources().anyRevocable() ? held.nonRevocable() : held;
    }

    /** Returns what the agent's tasks and executors hold of its total. */
    public static Resources allocated(LiveAgent agent) {
        return allocated(agent, agent.used());
    }

    /** Returns the part of an offer that counts against its agent's total. */
    public static Resources offered(ClusterState state, MadeOffer offer) {
        var resources = offer.resources();
        return resources.anyRevocable()
                ? state.agent(offer.agentId())
                        .map(agent -> allocated(agent, resources))
                        .orElseGet(resources::nonRevocable)
                : resources;
    }
}
