package io.moorage.engine.command.agents;

import io.moorage.api.DrainConfig;
import io.moorage.api.StatusReason;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.engine.change.GoneCause;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Permanently removes an agent at its own request. The agent kills its tasks only after this is committed. */
public final class UnregisterAgentHandler implements Handler<Command.UnregisterAgent> {
    @Override
    public Result handle(View view, Command.UnregisterAgent command, Instant now) {
        var id = command.agentId();
        if (view.agent(id, command.session()).isEmpty()) {
            return Result.Outcome.NOTHING;
        }
        if (MarkAgentGoneHandler.holdsClusterResources(view, id)) {
            // Its tasks use them until they have exited, and a gone agent would not report that.
            var agent = view.decided().agent(id).orElseThrow();
            var config = new DrainConfig(Optional.empty(), true);
            return DrainAgentHandler.drain(view, agent, config, Duration.ZERO, "A request to unregister", now);
        }
        var message = "Agent '%s' unregistered.".formatted(id.value());
        var draft = new Result.Draft();
        draft.change(MarkAgentGoneHandler.change(view, id, GoneCause.UNREGISTERED, now));
        var farewell = new Departures.Farewell(
                List.of(new ToAgent.MarkedGone(message)), message, message, StatusReason.AGENT_REMOVED, AgentFate.GONE);
        Departures.leave(view, draft, id, farewell, now);
        return draft.effect(new Note(message)).build();
    }
}
