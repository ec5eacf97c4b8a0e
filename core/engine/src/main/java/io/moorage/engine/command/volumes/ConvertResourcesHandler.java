package io.moorage.engine.command.volumes;

import io.moorage.api.OperationState;
import io.moorage.api.ResourceOperation;
import io.moorage.api.Resources;
import io.moorage.engine.change.DurableChange.ResourcesConverted;
import io.moorage.engine.change.LiveChange.AgentResourcesChanged;
import io.moorage.engine.change.OfferEnd.Cause;
import io.moorage.engine.command.Command.ConvertResources;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.agents.NamedAgent;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.Effect.OperationJudged;
import io.moorage.engine.effect.Effect.SendToAgent;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Applies an operator's operation to what no task of an agent holds. Offers that stand in its way are rescinded, the oldest first, and
 * no more of them than must be.
 */
public final class ConvertResourcesHandler implements Handler<ConvertResources> {
    @Override
    public Result handle(View view, ConvertResources command, Instant now) {
        return NamedAgent.handle(
                view, command.agentId(), "change resources of", agent -> convert(view, agent, command));
    }

    private static Result convert(View view, AdmittedAgent agent, ConvertResources command) {
        var live = view.agent(agent.id()).filter(LiveAgent::connected);
        if (live.isEmpty()) {
            return new Result.Refusal(
                    RefusalCode.CALLER_STALE,
                    "Cannot change resources of agent '%s': the agent is disconnected. Retry after it reconnects."
                            .formatted(agent.id().value()));
        }
        var total = live.get().info().resources();
        var wrong = OperationValidation.operatorProblem(command.change(), total);
        if (wrong.isPresent()) {
            return new Result.Refusal(RefusalCode.CALLER_INVALID, wrong.get());
        }
        var used = command.change() instanceof ResourceOperation.Destroy destroy
                ? OperationValidation.stillUsed(destroy, live.get().used())
                : Optional.<String>empty();
        if (used.isPresent()) {
            return new Result.Refusal(RefusalCode.CALLER_STALE, used.get());
        }
        var unused = live.get().unused();
        if (!unused.contains(command.change().consumed())) {
            return new Result.Refusal(
                    RefusalCode.CALLER_STALE,
                    "Cannot use %s on agent '%s': the resources are in use by tasks, and only %s is free. Wait for the tasks to finish."
                            .formatted(command.change().consumed(), agent.id().value(), unused));
        }
        var draft = new Result.Draft();
        rescind(view, draft, live.get(), command.change().consumed().exclusive());
        Rescinds.holding(view, draft, live.get(), command.change().consumed().shared(), List.of());
        converted(draft, live.get(), total.apply(command.change()));
        draft.effect(new OperationJudged(command.change(), OperationState.OPERATION_FINISHED));
        draft.effect(new Note("An operator created '%s' from '%s' on agent '%s'."
                .formatted(
                        command.change().converted(),
                        command.change().consumed(),
                        agent.id().value())));
        return draft.build();
    }

    /** What operations have made of all that an agent has; it is told the whole. */
    public static void converted(Result.Draft draft, LiveAgent agent, Resources total) {
        draft.change(new ResourcesConverted(agent.id(), total.converted()));
        draft.change(new AgentResourcesChanged(agent.id(), total));
        draft.effect(new SendToAgent(agent.session(), new ToAgent.Converted(total.converted())));
    }

    private static void rescind(View view, Result.Draft draft, LiveAgent agent, Resources wanted) {
        var offers = view.allocation().offersOf(agent.id());
        var free = agent.unused();
        for (var offer : offers) {
            free = free.minusUpTo(offer.resources());
        }
        for (var offer : offers) {
            var missing = wanted.minusUpTo(free);
            if (missing.isEmpty()) {
                return;
            }
            if (!missing.intersect(offer.resources()).isEmpty()) {
                Rescinds.offer(view, draft, offer, Cause.CONVERTED);
                free = free.plus(offer.resources());
            }
        }
    }
}
