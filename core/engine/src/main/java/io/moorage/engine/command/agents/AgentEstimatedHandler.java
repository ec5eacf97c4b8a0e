package io.moorage.engine.command.agents;

import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import java.time.Instant;

/** Records an agent's estimate of its reclaimable resources. */
public final class AgentEstimatedHandler implements Handler<Command.AgentEstimated> {
    @Override
    public Result handle(View view, Command.AgentEstimated command, Instant now) {
        var estimate = command.estimate();
        return view.agent(command.agentId(), command.session())
                .filter(agent -> !agent.estimate().equals(estimate))
                .map(agent -> new Result.Draft()
                        .change(new LiveChange.ReclaimEstimated(agent.id(), estimate))
                        .build())
                .orElse(Result.Outcome.NOTHING);
    }
}
