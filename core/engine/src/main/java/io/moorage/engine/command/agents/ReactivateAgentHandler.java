package io.moorage.engine.command.agents;

import io.moorage.engine.change.DurableChange.AgentReactivated;
import io.moorage.engine.command.Command.ReactivateAgent;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.AdmittedAgent;
import java.time.Instant;
import java.util.Optional;

/** Has an agent offered again that was deactivated, or drained to the end. */
public final class ReactivateAgentHandler implements Handler<ReactivateAgent> {
    @Override
    public Result handle(View view, ReactivateAgent command, Instant now) {
        return NamedAgent.handle(view, command.agentId(), "reactivate", agent -> reactivate(view, agent));
    }

    private static Result reactivate(View view, AdmittedAgent agent) {
        var id = agent.id().value();
        if (agent.deactivatedAt().isEmpty()) {
            return refuse("Cannot reactivate agent '%s': it is not deactivated.".formatted(id));
        }
        // A drain whose named volumes have nowhere to go would never end.
        if (agent.draining() && !view.decided().volumes().anyHeldBy(agent.id())) {
            return refuse(
                    "Cannot reactivate agent '%s': it is still draining. Wait for the drain to finish.".formatted(id));
        }
        var draft = new Result.Draft();
        draft.change(new AgentReactivated(agent.id()));
        agent.drain()
                .flatMap(drain -> view.agent(agent.id()))
                .ifPresent(live -> DrainAgentHandler.tell(draft, live, Optional.empty()));
        return draft.effect(new Note("An operator reactivated agent '%s'.".formatted(id)))
                .build();
    }

    private static Result refuse(String sentence) {
        return new Result.Refusal(RefusalCode.CALLER_STALE, sentence);
    }
}
