package io.moorage.engine.command.tasks;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskStatus;
import io.moorage.engine.change.DurableChange.KillSettled;
import io.moorage.engine.change.LiveChange.TaskForgotten;
import io.moorage.engine.change.LiveChange.TaskUpdated;
import io.moorage.engine.command.Command.AgentUpdates;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.SendToAgent;
import io.moorage.engine.state.KillIntent;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster.StatusUpdate;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Passes facts on to their frameworks; a terminal one frees the task's resources at once and settles its kill. The agent
 * repeats what nobody acknowledges, so an update for a framework that is away is simply not passed on.
 */
public final class AgentUpdatesHandler implements Handler<AgentUpdates> {
    @Override
    public Result handle(View view, AgentUpdates command, Instant now) {
        if (view.agent(command.agentId(), command.session()).isEmpty()) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        Set<TaskKey> settled = new HashSet<>();
        for (var update : command.updates().updates()) {
            handle(view, draft, settled, command.session(), command.agentId(), update);
        }
        return draft.build();
    }

    private static void handle(
            View view, Result.Draft draft, Set<TaskKey> settled, long session, AgentId agentId, StatusUpdate update) {
        var decoded = new TaskKey(update.frameworkId(), update.status().taskId());
        var key = view.task(decoded, agentId).map(LiveTask::key).orElse(decoded);
        var preemption =
                Optional.ofNullable(view.decided().killIntents().get(key)).flatMap(KillIntent::preemption);
        var heard = Statuses.heard(
                Statuses.sharingIds(update.status(), key.taskId(), agentId), view.partitionAware(update.frameworkId()));
        var status = preemption.map(why -> Statuses.preempted(heard, why)).orElse(heard);
        if (view.framework(key.frameworkId()).isEmpty()) {
            // It was torn down: nobody is to be told.
            status.uuid()
                    .ifPresent(uuid -> draft.effect(
                            new SendToAgent(session, new ToAgent.Acknowledge(key.frameworkId(), key.taskId(), uuid))));
            if (update.latestState().terminal()) {
                draft.change(new TaskForgotten(key, agentId));
            }
            return;
        }
        boolean connected = view.connected(key.frameworkId());
        draft.change(new TaskUpdated(
                key, agentId, update.latestState(), connected ? Optional.of(status) : Optional.empty()));
        if (update.latestState().terminal() && status.uuid().isEmpty()) {
            draft.change(new TaskForgotten(key, agentId)); // nobody will acknowledge it
        }
        boolean over =
                update.latestState().terminal() && view.decided().killIntents().containsKey(key);
        boolean reasonIsNeeded = preemption.isPresent() && status.uuid().isPresent();
        if (over && !reasonIsNeeded && settled.add(key)) {
            draft.change(new KillSettled(key));
        }
        if (!carriesTheEndAlone(view, key, agentId, update)) {
            Outbox.update(view, draft, key.frameworkId(), status);
        }
    }

    /**
     * Whether the framework has heard the status already, and the agent says it again only because the task has ended meanwhile. One that
     * comes back hears all that it has not acknowledged, so it has missed nothing.
     */
    private static boolean carriesTheEndAlone(View view, TaskKey key, AgentId agentId, StatusUpdate update) {
        var uuid = update.status().uuid();
        return update.latestState().terminal()
                && !update.status().state().terminal()
                && view.task(key, agentId)
                        .filter(task -> !task.latest().terminal())
                        .flatMap(LiveTask::status)
                        .flatMap(TaskStatus::uuid)
                        .equals(uuid)
                && uuid.isPresent();
    }
}
