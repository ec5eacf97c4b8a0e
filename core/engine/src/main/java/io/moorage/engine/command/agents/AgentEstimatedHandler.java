package io.moorage.engine.command.agents;

import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.link.Capabilities;
import java.time.Instant;

/** Records an agent's estimate of its reclaimable resources. */
public final class AgentEstimatedHandler implements Handler<Command.AgentEstimated> {
    @Override
    public Result handle(View view, Command.AgentEstimated command, Instant now) {
        // An older standby could not decode the change, and would stop following the leader.
        var estimate = command.estimate();
        boolean readable = view.capabilities().allMastersHave(Capabilities.RECLAIM);
        return view.agent(command.agentId(), command.session())
                .filter(agent -> readable && !agent.estimate().equals(estimate))
                .map(agent -> new Result.Draft()
                        .change(new LiveChange.ReclaimEstimated(agent.id(), estimate))
                        .build())
                .orElse(Result.Outcome.NOTHING);
    }
}
