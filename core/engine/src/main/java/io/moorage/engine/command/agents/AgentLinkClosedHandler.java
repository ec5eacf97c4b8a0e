package io.moorage.engine.command.agents;

import io.moorage.engine.change.LiveChange.AgentDisconnected;
import io.moorage.engine.change.OfferEnd.Cause;
import io.moorage.engine.command.Command.AgentLinkClosed;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import java.time.Instant;

/**
 * An agent's link broke: it is not offered until it registers again, and its tasks are presumed to run. The time for which it may be away has begun
 * when it was last heard of.
 */
public final class AgentLinkClosedHandler implements Handler<AgentLinkClosed> {
    @Override
    public Result handle(View view, AgentLinkClosed command, Instant now) {
        var agent = view.agent(command.agentId(), command.session());
        if (agent.isEmpty()) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        Rescinds.offersOf(view, draft, agent.get(), Cause.AGENT_AWAY);
        draft.change(new AgentDisconnected(command.agentId(), now.minus(command.silence())));
        return draft.build();
    }
}
