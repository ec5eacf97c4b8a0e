package io.moorage.master.reclaim;

import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveFramework;
import java.util.HashMap;
import java.util.Map;

/** The {@linkplain Lending lent} scalars that each framework holds. */
public final class LentHoldings {
    private final Map<FrameworkId, Resources> byFramework = new HashMap<>();

    /** Visits only the agents that run revocable tasks. */
    public LentHoldings(ClusterState state) {
        for (var agent : state.agents()) {
            if (agent.used().anyRevocable()) {
                agent.uses()
                        .forEach(use -> byFramework.merge(
                                use.frameworkId(), Lending.lent(agent, use.resources()), Resources::plus));
            }
        }
    }

    public Resources of(FrameworkId framework) {
        return byFramework.getOrDefault(framework, Resources.NONE);
    }

    /** Returns what a framework holds of the agents' totals. */
    public Resources allocated(LiveFramework framework) {
        // The sum keeps the kinds of resources only in a tenant's view of a shared framework.
        var lent = of(framework.id());
        return framework.used().minusUpTo(framework.used().anyRevocable() ? lent.asRevocable() : lent);
    }
}
