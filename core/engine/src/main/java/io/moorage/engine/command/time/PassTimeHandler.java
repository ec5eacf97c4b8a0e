package io.moorage.engine.command.time;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.change.DurableChange.AgentMarkedUnreachable;
import io.moorage.engine.change.GoneCause;
import io.moorage.engine.change.LiveChange.AgentRemoved;
import io.moorage.engine.change.LiveChange.FiltersExpired;
import io.moorage.engine.change.LiveChange.OffersUnanswered;
import io.moorage.engine.change.OfferEnd.Cause;
import io.moorage.engine.command.Deadline;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.agents.MarkAgentGoneHandler;
import io.moorage.engine.command.frameworks.TearDownFrameworkHandler;
import io.moorage.engine.command.tasks.LostTasks;
import io.moorage.engine.command.tasks.OperationStatuses;
import io.moorage.engine.command.tasks.Recoveries;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.state.LiveAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Handles deadlines that are due, unless the state has made them void. It does not compare the times in the state with the
 * clock, because the clock may have been stepped since they were recorded.
 */
public final class PassTimeHandler {
    /** One deadline at a time: the engine applies each outcome before the next is decided. */
    public Result.Outcome handle(View view, Deadline deadline, Instant now) {
        var draft = new Result.Draft();
        switch (deadline) {
            case Deadline.ClockStep clock -> ClockSteps.correct(view, draft, clock.step(), now);
            case Deadline.AgentReturn agent -> agentReturn(view, draft, agent.agentId(), now);
            case Deadline.UnreachableAge agent -> unreachableAge(view, draft, agent.agentId(), now);
            case Deadline.FrameworkReturn framework -> frameworkReturn(view, draft, framework.frameworkId(), now);
            case Deadline.OfferAnswers offers -> offerAnswers(view, draft, offers);
            case Deadline.FilterEnd filter -> draft.change(new FiltersExpired(filter.frameworkId(), now));
            case Deadline.OperationStatusAgain again ->
                OperationStatuses.again(view, draft, again.frameworkId(), again.operationId());
            case Deadline.InverseOfferAgain again -> {} // at the end of the turn, for all agents together
        }
        return draft.build();
    }

    private static void offerAnswers(View view, Result.Draft draft, Deadline.OfferAnswers offers) {
        var silent = new LinkedHashMap<FrameworkId, Set<Role>>();
        long end = offers.firstNumber() + offers.count();
        for (long number = offers.firstNumber(); number < end; number++) {
            view.live().offers().find(number).ifPresent(offer -> {
                Rescinds.offer(view, draft, offer, Cause.UNANSWERED);
                offer.offeredTo()
                        .forEach(id -> silent.computeIfAbsent(id, key -> new HashSet<>())
                                .add(offer.roleOf(id).orElseThrow()));
            });
        }
        silent.forEach((id, roles) -> draft.change(new OffersUnanswered(id, roles)));
    }

    private static void agentReturn(View view, Result.Draft draft, AgentId id, Instant now) {
        var agent = view.agent(id);
        boolean neverCame = view.live().awaited().containsKey(id);
        boolean stayedAway = agent.flatMap(LiveAgent::disconnectedAt).isPresent();

        if (!neverCame && !stayedAway) {
            return;
        }
        draft.change(new AgentMarkedUnreachable(id, now));
        agent.ifPresent(known -> {
            LostTasks.tell(
                    view,
                    draft,
                    known,
                    TaskState.TASK_UNREACHABLE,
                    StatusReason.AGENT_REMOVED,
                    "Agent '%s' has not responded for %d s."
                            .formatted(known.info().hostname(), secondsAway(view, known, now)),
                    now);
            draft.change(new AgentRemoved(id));
        });
        Outbox.everybody(view, draft, new SchedulerEvent.Failure(id));
        Outbox.everybody(view, draft, new SchedulerEvent.AgentRecovered(id, AgentFate.UNREACHABLE));
        Recoveries.settle(view, draft, id, Map.of(), now);
    }

    /** At least the limit, because the clock may have been set back meanwhile. */
    private static long secondsAway(View view, LiveAgent agent, Instant now) {
        var away = Duration.between(agent.disconnectedAt().orElse(now), now);
        return Math.max(away.toSeconds(), view.config().agentAwayMax().toSeconds());
    }

    /** Its reservations, volumes and cluster resources are not given up unless an operator says so. */
    private static void unreachableAge(View view, Result.Draft draft, AgentId id, Instant now) {

        view.decided()
                .agent(id)
                .filter(agent -> agent.standing() == Standing.UNREACHABLE
                        && agent.converted().isEmpty()
                        && view.decided().clusterResources().heldOn(id).isEmpty())
                .ifPresent(agent -> {
                    MarkAgentGoneHandler.markGone(view, draft, id, GoneCause.UNREACHABLE, now);
                    draft.effect(new Note("Agent '%s' (%s) has been unreachable since %s; marking it gone."
                            .formatted(id.value(), agent.hostname(), agent.since())));
                });
    }

    private static void frameworkReturn(View view, Result.Draft draft, FrameworkId id, Instant now) {
        boolean over = view.framework(id)
                .flatMap(framework -> framework.failoverDeadline())
                .isPresent();
        if (over) {
            TearDownFrameworkHandler.tearDown(view, draft, id, now);
        }
    }
}
