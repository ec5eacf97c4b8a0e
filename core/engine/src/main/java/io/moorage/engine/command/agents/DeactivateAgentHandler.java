package io.moorage.engine.command.agents;

import io.moorage.engine.change.DurableChange.AgentDeactivated;
import io.moorage.engine.change.OfferEnd.Cause;
import io.moorage.engine.command.Command.DeactivateAgent;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.state.AdmittedAgent;
import java.time.Instant;

/** Withholds an agent from offers, whether it is here or not, and takes back what is offered of it; its tasks go on. */
public final class DeactivateAgentHandler implements Handler<DeactivateAgent> {
    @Override
    public Result handle(View view, DeactivateAgent command, Instant now) {
        return NamedAgent.handle(
                view, command.agentId(), "deactivate", agent -> deactivate(view, agent, "An operator", now));
    }

    /** Deactivates the agent. The log names the actor as the one who ordered it. */
    public static Result.Outcome deactivate(View view, AdmittedAgent agent, String actor, Instant now) {
        if (agent.deactivatedAt().isPresent()) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        draft.change(new AgentDeactivated(agent.id(), now));
        view.agent(agent.id()).ifPresent(live -> Rescinds.offersOf(view, draft, live, Cause.AGENT_WITHHELD));
        draft.effect(new Note(
                "%s deactivated agent '%s'.".formatted(actor, agent.id().value())));
        return draft.build();
    }
}
