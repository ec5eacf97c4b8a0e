package io.moorage.engine.command.plugins;

import io.moorage.api.TaskKey;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.change.DurableChange.FrameworkSubscribed;
import io.moorage.engine.change.LiveChange.FrameworkConnected;
import io.moorage.engine.command.Command.SubscribePlugin;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.frameworks.Frameworks;
import io.moorage.engine.command.tasks.OperationStatuses;
import io.moorage.engine.command.tasks.Reconciliation;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.Effect.SendToFramework;
import io.moorage.engine.rule.LegalConstraints;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.WantedPlugin.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Subscribes a plugin's framework, the same one as before if it is not over, and tells it the fate of every agent known by now. One
 * that was removed meanwhile is not heard, and one whose offer constraints are no such is told so.
 */
public final class SubscribePluginHandler implements Handler<SubscribePlugin> {
    @Override
    public Result handle(View view, SubscribePlugin command, Instant now) {
        if (Plugins.standing(view, command.pluginId()).equals(Optional.of(Standing.REMOVED))) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        var id = view.decided()
                .plugin(command.pluginId())
                .frameworkId()
                .filter(known -> view.framework(known).isPresent())
                .orElseGet(() -> Frameworks.freshId(view));
        var problem = LegalConstraints.problem(command.info());
        if (problem.isPresent()) {
            return draft.effect(new Note(problem.get()))
                    .effect(new SendToFramework(id, command.incarnation(), new SchedulerEvent.Error(problem.get())))
                    .build();
        }
        draft.change(new FrameworkSubscribed(id, command.info(), Optional.of(command.pluginId())));
        Rescinds.silently(view, draft, id);
        draft.change(new FrameworkConnected(id, command.info(), command.incarnation()));
        var events = new ArrayList<SchedulerEvent>();
        events.add(new SchedulerEvent.Subscribed(id));
        events.addAll(OperationStatuses.unacknowledged(view, id));
        if (view.decided().held()) {
            // A scheduler cannot ask about tasks that are newer than its restored state.
            view.live().framework(id).stream()
                    .flatMap(framework -> framework.tasks().keySet().stream())
                    .flatMap(task -> view.task(new TaskKey(id, task)).stream())
                    .filter(task -> !task.latest().terminal())
                    .forEach(task -> events.add(new SchedulerEvent.Update(Reconciliation.latest(task, now))));
        }
        for (var agent : view.decided().agents().values()) {
            if (!view.live().awaited().containsKey(agent.id())) {
                events.add(new SchedulerEvent.AgentRecovered(agent.id(), fate(agent)));
            }
        }
        if (view.live().awaited().isEmpty()) {
            events.add(new SchedulerEvent.Recovered());
        }
        events.forEach(event -> draft.effect(new SendToFramework(id, command.incarnation(), event)));
        Frameworks.hearUpdates(view, draft, id);
        return draft.build();
    }

    private static AgentFate fate(AdmittedAgent agent) {
        return switch (agent.standing()) {
            case ADMITTED -> AgentFate.BACK;
            case UNREACHABLE, DOWN -> AgentFate.UNREACHABLE;
            case GONE -> AgentFate.GONE;
        };
    }
}
