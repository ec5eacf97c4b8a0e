package io.moorage.engine.command.agents;

import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import java.time.Instant;
import java.util.Optional;

/** Records an agent's disk account. */
public final class AgentMeasuredDiskHandler implements Handler<Command.AgentMeasuredDisk> {
    @Override
    public Result handle(View view, Command.AgentMeasuredDisk command, Instant now) {
        return view.agent(command.agentId(), command.session())
                .filter(agent -> !agent.disk().equals(Optional.of(command.account())))
                .map(agent -> new Result.Draft()
                        .change(new LiveChange.DiskMeasured(agent.id(), command.account()))
                        .build())
                .orElse(Result.Outcome.NOTHING);
    }
}
