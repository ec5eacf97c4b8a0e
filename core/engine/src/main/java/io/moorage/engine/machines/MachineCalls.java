package io.moorage.engine.machines;

import io.moorage.api.DrainConfig;
import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.machine.CapacitySurvey;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.machine.Retirement;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.GoneCause;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.agents.DeactivateAgentHandler;
import io.moorage.engine.command.agents.DrainAgentHandler;
import io.moorage.engine.command.agents.MarkAgentGoneHandler;
import io.moorage.engine.command.resources.ResourceNames;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.sharing.Sharing;
import io.moorage.engine.volumes.VolumeDemand;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** Handles the calls with which plugins survey capacity, and keep or retire rented agents. */
public final class MachineCalls {
    private final Sharing sharing;
    private final RentedAgents rented;

    public MachineCalls(Sharing sharing, RentedAgents rented) {
        this.sharing = sharing;
        this.rented = rented;
    }

    public Result.Draft survey(View view, FrameworkId caller, SchedulerCall.SurveyCapacity call, Instant now) {
        boolean complete =
                !view.decided().held() && view.state().unknownAgents().isEmpty();
        var overhead = sharing.overhead(view, call.templates());
        var usable = call.templates().stream()
                .map(template -> less(template, overhead.getOrDefault(template.id(), Resources.NONE)))
                .toList();
        var survey = new CapacitySurvey(
                complete,
                sharing.shortages(view, caller, usable, VolumeDemand.of(view, sharing, usable, now), now),
                rented.all(view),
                overhead);
        var draft = new Result.Draft();
        ResourceNames.ofPools(view, draft, caller, call.templates());
        Outbox.send(view, draft, caller, new SchedulerEvent.CapacitySurveyed(survey));
        return draft;
    }

    private static MachineTemplate less(MachineTemplate template, Resources taken) {
        var agent = template.agent();
        return new MachineTemplate(template.id(), agent.with(agent.resources().minusUpTo(taken)));
    }

    public Result.Draft keep(FrameworkId caller, SchedulerCall.KeepAgents call) {
        rented.keep(caller, call.agents());
        return new Result.Draft();
    }

    public Result.Draft supply(FrameworkId caller, SchedulerCall.ReportSupply call, Instant now) {
        sharing.supply(caller, call.notes(), now);
        rented.supply(caller, call.notes());
        return new Result.Draft();
    }

    /** Does nothing until a restore is confirmed, like an operator's drain. */
    public Result.Draft retire(View view, PluginId plugin, SchedulerCall.RetireAgent call, Instant now) {
        var draft = new Result.Draft();
        var agent = rented.find(view, call.agentId());
        if (agent.isEmpty() || view.decided().held()) {
            return draft;
        }
        var actor = "Plugin '%s'".formatted(plugin.value());
        if (call.retirement() == Retirement.GONE) {
            MarkAgentGoneHandler.markGone(view, draft, call.agentId(), GoneCause.RETIRED, now);
            return draft.effect(new Effect.Note("%s marked agent '%s' gone, because its machine no longer exists."
                    .formatted(actor, call.agentId().value())));
        }
        var admitted = view.decided().agent(call.agentId()).orElseThrow();
        if (call.retirement() == Retirement.CANCEL) {
            return admitted.deactivatedAt().isPresent() && admitted.drain().isEmpty()
                    ? draft.change(new DurableChange.AgentReactivated(admitted.id()))
                            .effect(new Effect.Note("%s reactivated agent '%s'."
                                    .formatted(actor, admitted.id().value())))
                    : draft;
        }
        if (call.retirement() == Retirement.WHEN_IDLE && !mayBeReturned(agent.get())) {
            rented.close(admitted.id());
            return draft.add(DeactivateAgentHandler.deactivate(view, admitted, actor, now));
        }
        if (call.retirement() == Retirement.IF_IDLE && !mayBeReturned(agent.get())) {
            return draft;
        }
        var timeToMove = call.timeToMove().map(MachineCalls::clamped).orElse(Duration.ZERO);
        var config = new DrainConfig(call.maxGracePeriod().map(MachineCalls::clamped), true);
        return draft.add(DrainAgentHandler.drain(view, admitted, config, timeToMove, actor, now));
    }

    /** A disconnected agent's tasks are unknown. */
    private static boolean mayBeReturned(RentedAgent agent) {
        return (agent.state() == RentedAgent.State.ACTIVE || agent.state() == RentedAgent.State.DEACTIVATED)
                && agent.idleSince().isPresent()
                && agent.keptBy().isEmpty();
    }

    /** The time left until an interruption can be negative. */
    private static Duration clamped(Duration grace) {
        return grace.isNegative() ? Duration.ZERO : Collections.min(List.of(grace, DrainConfig.MAX_GRACE_PERIOD));
    }
}
