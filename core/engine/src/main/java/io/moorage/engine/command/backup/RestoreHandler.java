package io.moorage.engine.command.backup;

import io.moorage.api.ExecutorKey;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.time.BeginEpochHandler;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.RestoreHold;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.stream.Stream;

/** Handles an operator's commands on the hold of a restored cluster. Without a hold they change nothing. */
public final class RestoreHandler {
    private RestoreHandler() {}

    public static Result allowEdits(View view, Instant now) {
        return view.decided().held()
                ? new Result.Draft()
                        .change(new DurableChange.RestoreEditsAllowed(now))
                        .build()
                : Result.Outcome.NOTHING;
    }

    public static Result confirm(View view, String code, Instant now) {
        if (!view.decided().held()) {
            return Result.Outcome.NOTHING;
        }
        if (!code.equals(RestoreHold.confirmationCode(view.state()))) {
            return new Result.Refusal(
                    RefusalCode.CALLER_STALE,
                    "The confirmation code is wrong, or agents have connected or disconnected since that report.");
        }
        var draft = new Result.Draft().change(new DurableChange.RestoreConfirmed(now));
        BeginEpochHandler.restartFailoverTimeouts(view, draft, now);
        return draft.effect(new Effect.Note("The restore was confirmed; scheduling resumes."))
                .build();
    }

    /** Sends the kills and teardowns that the hold withheld. Disconnected agents get theirs when they register. */
    public static Result.Outcome resume(View view) {
        var draft = new Result.Draft();
        view.agents().stream().filter(LiveAgent::connected).forEach(agent -> resume(view, draft, agent));
        return draft.build();
    }

    private static void resume(View view, Result.Draft draft, LiveAgent agent) {
        for (var task : agent.tasks().keySet()) {
            var intent = view.decided().killIntents().get(task);
            if (intent != null) {
                draft.effect(new Effect.SendToAgent(
                        agent.session(), new ToAgent.Kill(task.frameworkId(), task.taskId(), intent.gracePeriod())));
            }
        }
        Stream.concat(
                        agent.tasks().keySet().stream().map(TaskKey::frameworkId),
                        agent.executors().keySet().stream().map(ExecutorKey::frameworkId))
                .distinct()
                .filter(id -> view.framework(id).isEmpty())
                .forEach(
                        id -> draft.effect(new Effect.SendToAgent(agent.session(), new ToAgent.ShutdownFramework(id))));
    }
}
