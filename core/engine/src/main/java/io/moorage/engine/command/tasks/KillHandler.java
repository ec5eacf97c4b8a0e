package io.moorage.engine.command.tasks;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.TaskKey;
import io.moorage.api.scheduler.SchedulerCall.Kill;
import io.moorage.engine.change.DurableChange.KillIntended;
import io.moorage.engine.change.DurableChange.KillSettled;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.SendToAgent;
import io.moorage.engine.state.KillIntent;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.Optional;

/** Ends a task. The intent is durable: it is repeated when the agent returns, until the task is terminal. */
public final class KillHandler {
    public Result.Outcome handle(View view, FrameworkId frameworkId, Kill call, Instant now) {
        var draft = new Result.Draft();
        var key = new TaskKey(frameworkId, call.taskId());
        var task = view.task(key);
        if (task.isPresent() && (task.get().latest().terminal() || isElsewhere(call, task.get()))) {
            return Result.Outcome.NOTHING;
        }
        var agentId = task.map(known -> known.agentId()).or(call::agentId);
        if (task.isEmpty() && isCertainlyNowhere(view, agentId)) {
            settleMissing(view, draft, key, agentId, now);
            return draft.build();
        }
        var preemption = Optional.ofNullable(view.decided().killIntents().get(key))
                .flatMap(KillIntent::preemption); // that it is ended anyway stays true
        draft.change(new KillIntended(key, agentId, call.gracePeriod(), preemption));
        agentId.flatMap(view::agent)
                .filter(LiveAgent::connected)
                .ifPresent(agent -> draft.effect(new SendToAgent(
                        agent.session(), new ToAgent.Kill(frameworkId, call.taskId(), call.gracePeriod()))));
        if (task.isEmpty() && view.usesMesosApi(frameworkId)) {
            // Reports an unreachable agent. A plugin that answers each status with a kill would loop.
            Reconciliation.answer(view, key, agentId, now)
                    .ifPresent(status -> Outbox.update(view, draft, frameworkId, status));
        }
        return draft.build();
    }

    /** Ids are used again: who kills a task on another agent means one that was there, and not this one. As in Mesos nobody is told. */
    private static boolean isElsewhere(Kill call, LiveTask task) {
        return call.agentId().filter(named -> !named.equals(task.agentId())).isPresent();
    }

    /** An agent that registered with this leader has told all its tasks; without an agent, all must be back to be sure. */
    private static boolean isCertainlyNowhere(View view, Optional<AgentId> agentId) {
        return agentId.isPresent()
                ? view.agent(agentId.get()).isPresent()
                        || view.decided()
                                .agent(agentId.get())
                                .filter(agent -> !agent.leftByOrder())
                                .isEmpty()
                : view.live().awaited().isEmpty();
    }

    private static void settleMissing(
            View view, Result.Draft draft, TaskKey key, Optional<AgentId> agentId, Instant now) {
        if (view.decided().killIntents().containsKey(key)) {
            draft.change(new KillSettled(key));
        }
        Reconciliation.answer(view, key, agentId, now)
                .ifPresent(status -> Outbox.update(view, draft, key.frameworkId(), status));
    }
}
