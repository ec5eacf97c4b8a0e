package io.moorage.engine.command.agents;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.engine.change.DurableChange.AgentMarkedGone;
import io.moorage.engine.change.DurableChange.ClusterResourcesHeld;
import io.moorage.engine.change.GoneCause;
import io.moorage.engine.command.Command.MarkAgentGone;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.agents.Departures.Farewell;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Takes an operator's word that an agent never comes back, whether it is here or not: its tasks are over, what was reserved and created
 * there is forgotten, and whoever comes with its id is sent away to end what it still runs.
 */
public final class MarkAgentGoneHandler implements Handler<MarkAgentGone> {
    @Override
    public Result handle(View view, MarkAgentGone command, Instant now) {
        var id = command.agentId();
        if (view.decided().agent(id).filter(AdmittedAgent::gone).isPresent()) {
            return release(view, new Result.Draft(), id).build();
        }
        return NamedAgent.handle(view, id, "decommission", agent -> {
            var draft = new Result.Draft();
            markGone(view, draft, id, GoneCause.OPERATOR, now);
            return draft.effect(new Note(
                            "An operator marked agent '%s' (%s) gone.".formatted(id.value(), agent.hostname())))
                    .build();
        });
    }

    public static void markGone(View view, Result.Draft draft, AgentId id, GoneCause cause, Instant now) {
        var host = view.agent(id).map(agent -> agent.info().hostname()).orElse("");
        var farewell = new Farewell(
                List.of(new ToAgent.MarkedGone(sentence(id))),
                sentence(id),
                "Agent '%s' %s.".formatted(host, cause.description()),
                StatusReason.AGENT_REMOVED_BY_OPERATOR,
                AgentFate.GONE);
        draft.change(change(view, id, cause, now));
        // Only these two causes show that no task runs. A provider's list can lack a machine that still does.
        if (cause == GoneCause.OPERATOR || cause == GoneCause.DRAINED) {
            release(view, draft, id);
        } else if (holdsClusterResources(view, id)) {
            draft.effect(new Note(
                    "Agent '%1$s' keeps its cluster resources. Once its machine is off, run 'moor mark-gone %1$s'."
                            .formatted(id.value())));
        }
        Departures.leave(view, draft, id, farewell, now);
    }

    static boolean holdsClusterResources(View view, AgentId id) {
        return !view.decided().clusterResources().heldOn(id).isEmpty();
    }

    private static Result.Draft release(View view, Result.Draft draft, AgentId id) {
        return holdsClusterResources(view, id) ? draft.change(new ClusterResourcesHeld(id, Resources.NONE)) : draft;
    }

    static AgentMarkedGone change(View view, AgentId id, GoneCause cause, Instant now) {
        var lostVolumes = view.decided()
                .agent(id)
                .map(agent -> agent.converted().persistentVolumes().special().size())
                .filter(count -> count > 0);
        return new AgentMarkedGone(id, now, Optional.of(cause), lostVolumes);
    }

    static String sentence(AgentId id) {
        return "Agent '%s' was permanently marked gone, either by an operator or a node pool, or because it unregistered or was unreachable for too long. Start it with an empty data directory to join as a new agent."
                .formatted(id.value());
    }

    /** An agent that drains, is drained or was deactivated may be marked gone; what is gone stays so. */
    static Result refusal(AdmittedAgent agent, String verb) {
        return new Result.Refusal(
                RefusalCode.CALLER_STALE,
                "Cannot %s agent '%s': it was marked gone at %s. Start it with an empty data directory to join as a new agent."
                        .formatted(verb, agent.id().value(), agent.since()));
    }
}
