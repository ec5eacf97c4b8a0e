package io.moorage.engine.command.backup;

import io.moorage.api.ExecutorKey;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.OfferEnd;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.time.BeginEpochHandler;
import io.moorage.engine.command.tokens.RestoredTokens;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.CertificateName;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.RestoreHold;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Starts and ends the hold of a cluster whose registry is older than its agents' state. */
public final class RestoreHandler {
    /** More agents would say nothing new, and the hold is stored. */
    private static final int AGENTS_AHEAD_MAX = 100;

    private RestoreHandler() {}

    /** The agent is not admitted: this registry could reuse its IDs and repeat its work, which only a restore prevents. */
    public static Result.Outcome agentIsAhead(View view, Command.AgentIsAhead command) {
        var draft = new Result.Draft();
        var admitted = view.decided().agent(command.agentId());
        boolean impostor = command.identity().isPresent()
                && admitted.flatMap(AdmittedAgent::identity)
                        .filter(own ->
                                !CertificateName.matches(command.identity().get(), own))
                        .isPresent();
        if (impostor || admitted.filter(AdmittedAgent::gone).isPresent()) {
            return Result.Outcome.NOTHING;
        }
        var hold = view.decided().hold();
        if (hold.isEmpty()) {
            draft.change(new DurableChange.RestoreStarted(RestoreHold.NO_BACKUP, List.of()));
            view.agents().forEach(agent -> Rescinds.offersOf(view, draft, agent, OfferEnd.Cause.AGENT_WITHHELD));
        }
        var found = new DurableChange.RestoreDifferenceFound(command.agentId(), RestoreHold.AGENT_AHEAD);
        var known = hold.map(RestoreHold::differences).orElse(List.of());
        if (!known.contains(found) && known.size() < AGENTS_AHEAD_MAX) {
            draft.change(found);
            draft.effect(new Effect.Note("Agent '%s' %s. %s"
                    .formatted(command.agentId().value(), RestoreHold.AGENT_AHEAD, RestoreHold.MESSAGE)));
        }
        return draft.build();
    }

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
        RestoredTokens.confirm(view, draft, now);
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
