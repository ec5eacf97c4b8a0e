package io.moorage.engine.command.agents;

import io.moorage.api.AgentId;
import io.moorage.engine.change.DurableChange.AgentDrained;
import io.moorage.engine.change.GoneCause;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import java.time.Instant;

/**
 * The end of draining: the agent is here and has no named volume and no task, not even one whose end its framework has not acknowledged. As nothing of it
 * is offered, none can follow.
 */
public final class Drains {
    private Drains() {}

    /** An agent that is {@code uploading} is not marked gone yet, because its files could not be archived afterwards. */
    public static Result.Outcome settle(View view, AgentId id, boolean uploading, Instant now) {
        var agent = view.agent(id)
                .filter(live -> live.connected()
                        && live.tasks().isEmpty()
                        && live.executors().isEmpty());
        var drain =
                view.decided().agent(id).filter(admitted -> admitted.draining()).flatMap(admitted -> admitted.drain());
        if (agent.isEmpty()
                || drain.isEmpty()
                || view.decided().volumes().anyHeldBy(id)
                || view.decided().held()
                || (uploading && drain.get().config().markGone())) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        if (drain.get().config().markGone()) {
            MarkAgentGoneHandler.markGone(view, draft, id, GoneCause.DRAINED, now);
        } else {
            draft.change(new AgentDrained(id));
        }
        draft.effect(new Note("Agent '%s' is drained.".formatted(id.value())));
        return draft.build();
    }
}
