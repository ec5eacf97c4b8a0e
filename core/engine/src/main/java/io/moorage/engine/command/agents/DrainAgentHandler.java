package io.moorage.engine.command.agents;

import io.moorage.api.DrainConfig;
import io.moorage.engine.change.DurableChange.AgentDrainStarted;
import io.moorage.engine.change.OfferEnd.Cause;
import io.moorage.engine.command.Command.DrainAgent;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.Effect.SendToAgent;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Withholds an agent from offers and has it end its tasks. The order is owed until nothing runs there: an agent that is away hears it when
 * it registers. An agent that drains already may be given another grace period.
 */
public final class DrainAgentHandler implements Handler<DrainAgent> {
    @Override
    public Result handle(View view, DrainAgent command, Instant now) {
        return NamedAgent.handle(
                view,
                command.agentId(),
                "drain",
                agent -> drain(view, agent, command.config(), command.timeToMove(), "An operator", now));
    }

    /** Starts the drain, or changes its settings. The log names the actor as the one who ordered it. */
    public static Result.Outcome drain(
            View view, AdmittedAgent agent, DrainConfig config, Duration timeToMove, String actor, Instant now) {
        var moveUntil = DrainMoves.deadline(agent, timeToMove, now);
        if (agent.drain()
                .filter(known ->
                        known.config().equals(config) && known.moveUntil().equals(moveUntil))
                .isPresent()) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        draft.change(new AgentDrainStarted(agent.id(), config, now, moveUntil));
        view.agent(agent.id()).ifPresent(live -> {
            Rescinds.offersOf(view, draft, live, Cause.AGENT_WITHHELD);
            if (moveUntil.isEmpty()) {
                tell(draft, live, Optional.of(config));
            }
        });
        draft.effect(new Note("%s started draining agent '%s'%s."
                .formatted(actor, agent.id().value(), config.markGone() ? ", which will then be marked gone" : "")));
        return draft.build();
    }

    static void tell(Result.Draft draft, LiveAgent agent, Optional<DrainConfig> config) {
        if (agent.connected()) {
            draft.effect(new SendToAgent(agent.session(), new ToAgent.Drain(config, List.of())));
        }
    }
}
