package io.moorage.engine.command.agents;

import io.moorage.api.AgentId;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.change.LiveChange.AgentRemoved;
import io.moorage.engine.change.OfferEnd.Cause;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.tasks.KillIntents;
import io.moorage.engine.command.tasks.LostTasks;
import io.moorage.engine.command.tasks.Recoveries;
import io.moorage.engine.effect.Effect.CloseAgentLink;
import io.moorage.engine.effect.Effect.SendToAgent;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** What follows when an agent leaves by an operator's word. */
public final class Departures {
    private Departures() {}

    /**
     * What is said to whom.
     *
     * @param toAgent the last that it hears over its link
     * @param sentence why the link is closed
     * @param tasks what frameworks are told of their tasks
     * @param fate and of the agent
     */
    public record Farewell(List<ToAgent> toAgent, String sentence, String tasks, StatusReason reason, AgentFate fate) {
        public Farewell {
            toAgent = List.copyOf(toAgent);
        }
    }

    /** Its offers are rescinded, its tasks are over, and kills of them need not be repeated. */
    public static void leave(View view, Result.Draft draft, AgentId id, Farewell farewell, Instant now) {
        view.agent(id).ifPresent(agent -> {
            Rescinds.offersOf(view, draft, agent, Cause.AGENT_LEFT);
            LostTasks.tell(
                    view, draft, agent, TaskState.TASK_GONE_BY_OPERATOR, farewell.reason(), farewell.tasks(), now);
            if (agent.connected()) {
                farewell.toAgent().forEach(message -> draft.effect(new SendToAgent(agent.session(), message)));
                draft.effect(new CloseAgentLink(agent.session(), farewell.sentence()));
            }
            draft.change(new AgentRemoved(id));
        });
        KillIntents.settleGone(view, draft, id);
        Outbox.everybody(view, draft, new SchedulerEvent.Failure(id));
        Outbox.everybody(view, draft, new SchedulerEvent.AgentRecovered(id, farewell.fate()));
        Recoveries.settle(view, draft, id, Map.of(), now);
    }
}
