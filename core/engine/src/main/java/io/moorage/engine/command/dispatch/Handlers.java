package io.moorage.engine.command.dispatch;

import io.moorage.api.AgentId;
import io.moorage.api.scheduler.SchedulerCall.Delete;
import io.moorage.api.scheduler.SchedulerCall.Put;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Command.AgentAcceptedLaunch;
import io.moorage.engine.command.Command.AgentLinkClosed;
import io.moorage.engine.command.Command.AgentShutDownFramework;
import io.moorage.engine.command.Command.AgentUpdates;
import io.moorage.engine.command.Command.BeginEpoch;
import io.moorage.engine.command.Command.ConvertResources;
import io.moorage.engine.command.Command.DeactivateAgent;
import io.moorage.engine.command.Command.DrainAgent;
import io.moorage.engine.command.Command.EndFramework;
import io.moorage.engine.command.Command.Explain;
import io.moorage.engine.command.Command.ForgetPlugin;
import io.moorage.engine.command.Command.FrameworkBatch;
import io.moorage.engine.command.Command.FrameworkStopped;
import io.moorage.engine.command.Command.InstallPlugin;
import io.moorage.engine.command.Command.IssueToken;
import io.moorage.engine.command.Command.MakeOffers;
import io.moorage.engine.command.Command.MarkAgentGone;
import io.moorage.engine.command.Command.PassTime;
import io.moorage.engine.command.Command.PlacePlugin;
import io.moorage.engine.command.Command.PlanMade;
import io.moorage.engine.command.Command.PluginBatch;
import io.moorage.engine.command.Command.PluginStopped;
import io.moorage.engine.command.Command.Preempt;
import io.moorage.engine.command.Command.ReactivateAgent;
import io.moorage.engine.command.Command.RegisterAgent;
import io.moorage.engine.command.Command.RemovePlugin;
import io.moorage.engine.command.Command.RevokeToken;
import io.moorage.engine.command.Command.SetPriorities;
import io.moorage.engine.command.Command.SetQuotas;
import io.moorage.engine.command.Command.SetWeights;
import io.moorage.engine.command.Command.StartMaintenance;
import io.moorage.engine.command.Command.StopMaintenance;
import io.moorage.engine.command.Command.SubscribeFramework;
import io.moorage.engine.command.Command.SubscribePlugin;
import io.moorage.engine.command.Command.TearDownFramework;
import io.moorage.engine.command.Command.UpdateMaintenanceSchedule;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.Result.Outcome;
import io.moorage.engine.command.Result.Refusal;
import io.moorage.engine.command.View;
import io.moorage.engine.command.agents.AgentCheckedInHandler;
import io.moorage.engine.command.agents.AgentEstimatedHandler;
import io.moorage.engine.command.agents.AgentLinkClosedHandler;
import io.moorage.engine.command.agents.AgentMeasuredDiskHandler;
import io.moorage.engine.command.agents.AgentShutDownFrameworkHandler;
import io.moorage.engine.command.agents.DeactivateAgentHandler;
import io.moorage.engine.command.agents.DownMachines;
import io.moorage.engine.command.agents.DrainMoves;
import io.moorage.engine.command.agents.Drains;
import io.moorage.engine.command.agents.ReactivateAgentHandler;
import io.moorage.engine.command.agents.RegisterAgentHandler;
import io.moorage.engine.command.agents.UnregisterAgentHandler;
import io.moorage.engine.command.backup.RestoreHandler;
import io.moorage.engine.command.frameworks.EndFrameworkHandler;
import io.moorage.engine.command.frameworks.FrameworkCalls;
import io.moorage.engine.command.frameworks.FrameworkStoppedHandler;
import io.moorage.engine.command.frameworks.SubscribeFrameworkHandler;
import io.moorage.engine.command.frameworks.TearDownFrameworkHandler;
import io.moorage.engine.command.maintenance.InverseOfferRound;
import io.moorage.engine.command.maintenance.StartMaintenanceHandler;
import io.moorage.engine.command.maintenance.StopMaintenanceHandler;
import io.moorage.engine.command.maintenance.UpdateMaintenanceScheduleHandler;
import io.moorage.engine.command.plugins.ForgetPluginHandler;
import io.moorage.engine.command.plugins.InstallPluginHandler;
import io.moorage.engine.command.plugins.PlacePluginHandler;
import io.moorage.engine.command.plugins.PluginStoppedHandler;
import io.moorage.engine.command.plugins.Plugins;
import io.moorage.engine.command.plugins.RemovePluginHandler;
import io.moorage.engine.command.plugins.StoreRecords;
import io.moorage.engine.command.plugins.StoredAlerts;
import io.moorage.engine.command.plugins.SubscribePluginHandler;
import io.moorage.engine.command.resources.SetClusterResourceHandler;
import io.moorage.engine.command.roles.SetPrioritiesHandler;
import io.moorage.engine.command.roles.SetQuotasHandler;
import io.moorage.engine.command.roles.SetWeightsHandler;
import io.moorage.engine.command.rules.RulesHandler;
import io.moorage.engine.command.scheduler.PluginPuts;
import io.moorage.engine.command.scheduler.SchedulerCallHandler;
import io.moorage.engine.command.scheduler.SchedulerCallHandler.Caller;
import io.moorage.engine.command.secrets.SecretHandler;
import io.moorage.engine.command.tasks.AgentAcceptedLaunchHandler;
import io.moorage.engine.command.tasks.AgentUpdatesHandler;
import io.moorage.engine.command.tasks.ExecutorHandler;
import io.moorage.engine.command.tasks.SignalHandler;
import io.moorage.engine.command.tasks.SurvivorAdoption;
import io.moorage.engine.command.time.BeginEpochHandler;
import io.moorage.engine.command.time.PassTimeHandler;
import io.moorage.engine.command.tokens.IssueTokenHandler;
import io.moorage.engine.command.tokens.RevokeTokenHandler;
import io.moorage.engine.command.volumes.ConvertResourcesHandler;
import io.moorage.engine.discovery.AddressFeed;
import io.moorage.engine.discovery.RouteFeed;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Effect.Confirm;
import io.moorage.engine.effect.Effect.Refuse;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.machines.PendingUploads;
import io.moorage.engine.machines.RentedAgents;
import io.moorage.engine.mesh.MeshFeed;
import io.moorage.engine.sharing.Sharing;
import io.moorage.engine.state.RestoreHold;
import io.moorage.engine.volumes.AgentRemovals;
import io.moorage.engine.volumes.VolumeController;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the handler of a command. A command of several parts is decided part by part, each against what the parts before made. */
public final class Handlers {
    private final BeginEpochHandler beginEpoch = new BeginEpochHandler();
    private final RegisterAgentHandler registerAgent = new RegisterAgentHandler();
    private final AgentLinkClosedHandler agentLinkClosed = new AgentLinkClosedHandler();
    private final AgentUpdatesHandler agentUpdates = new AgentUpdatesHandler();
    private final AgentAcceptedLaunchHandler agentAcceptedLaunch = new AgentAcceptedLaunchHandler();
    private final UnregisterAgentHandler unregisterAgent = new UnregisterAgentHandler();
    private final AgentShutDownFrameworkHandler agentShutDownFramework = new AgentShutDownFrameworkHandler();
    private final SubscribePluginHandler subscribePlugin = new SubscribePluginHandler();
    private final PluginStoppedHandler pluginStopped = new PluginStoppedHandler();
    private final InstallPluginHandler installPlugin = new InstallPluginHandler();
    private final RemovePluginHandler removePlugin = new RemovePluginHandler();
    private final ForgetPluginHandler forgetPlugin = new ForgetPluginHandler();
    private final PlacePluginHandler placePlugin = new PlacePluginHandler();
    private final SubscribeFrameworkHandler subscribeFramework = new SubscribeFrameworkHandler();
    private final FrameworkStoppedHandler frameworkStopped = new FrameworkStoppedHandler();
    private final EndFrameworkHandler endFramework = new EndFrameworkHandler();
    private final SchedulerCallHandler schedulerCall;
    private final TearDownFrameworkHandler tearDownFramework = new TearDownFrameworkHandler();
    private final SetQuotasHandler setQuotas = new SetQuotasHandler();
    private final SetWeightsHandler setWeights = new SetWeightsHandler();
    private final SetPrioritiesHandler setPriorities = new SetPrioritiesHandler();
    private final IssueTokenHandler issueToken = new IssueTokenHandler();
    private final RevokeTokenHandler revokeToken = new RevokeTokenHandler();
    private final DeactivateAgentHandler deactivateAgent = new DeactivateAgentHandler();

    private final ReactivateAgentHandler reactivateAgent = new ReactivateAgentHandler();
    private final ConvertResourcesHandler convertResources = new ConvertResourcesHandler();
    private final UpdateMaintenanceScheduleHandler updateMaintenanceSchedule = new UpdateMaintenanceScheduleHandler();
    private final StartMaintenanceHandler startMaintenance = new StartMaintenanceHandler();
    private final StopMaintenanceHandler stopMaintenance = new StopMaintenanceHandler();
    private final PassTimeHandler passTime = new PassTimeHandler();
    private final HoldFilter hold = new HoldFilter();
    private final Handler<MakeOffers> offerCycle;
    private final Handler<PlanMade> planMade;
    private final Handler<Preempt> preempt;
    private final Handler<Explain> explain;
    private final Sharing sharing;
    private final AddressFeed addresses;
    private final MeshFeed mesh;
    private final VolumeController volumes;
    private final RentedAgents rented;
    private final PendingUploads uploads;

    public Handlers(
            Handler<MakeOffers> offerCycle,
            Handler<PlanMade> planMade,
            Handler<Preempt> preempt,
            Handler<Explain> explain,
            Sharing sharing,
            AddressFeed addresses,
            RouteFeed routes,
            MeshFeed mesh,
            RentedAgents rented,
            VolumeController volumes) {
        this.volumes = volumes;
        this.sharing = sharing;
        this.addresses = addresses;
        this.mesh = mesh;
        this.rented = rented;
        uploads = rented.uploads();
        schedulerCall = new SchedulerCallHandler(sharing, addresses, routes, rented, volumes);
        this.offerCycle = offerCycle;
        this.planMade = planMade;
        this.preempt = preempt;
        this.explain = explain;
    }

    /** What one part sees, decides and hands on. */
    public interface Parts {
        View view();

        void accept(Outcome outcome);
    }

    public void handle(Parts parts, Command command, Instant now) {
        if (parts.view().decided().held()) {
            HoldFilter.rejection(command)
                    .ifPresentOrElse(parts::accept, () -> dispatch(hold.filter(parts), command, now));
        } else {
            dispatch(parts, command, now);
        }
    }

    private void dispatch(Parts parts, Command command, Instant now) {
        var view = parts.view();
        switch (command) {
            case BeginEpoch c -> accept(parts, beginEpoch.handle(view, c, now));
            case RegisterAgent c -> {
                if (RegisterAgentHandler.isSurvivor(view, c)) {
                    parts.accept(SurvivorAdoption.of(view, c.register(), now));
                }
                accept(parts, registerAgent.handle(parts.view(), c, now));
            }
            case Command.AgentIsAhead c -> {
                // The hold is dropped while a master's capabilities are unknown. The agent then reports again.
                parts.accept(RestoreHandler.agentIsAhead(view, c));
                parts.accept(
                        new Outcome(List.of(), List.of(new Effect.CloseAgentLink(c.session(), RestoreHold.MESSAGE))));
            }
            case Command.ConfirmRestore c -> confirmRestore(parts, c, now);
            case Command.AllowRestoreEdits c -> answer(parts, c.ticket(), RestoreHandler.allowEdits(view, now));
            case AgentLinkClosed c -> accept(parts, agentLinkClosed.handle(view, c, now));
            case AgentUpdates c -> accept(parts, agentUpdates.handle(view, c, now));
            case Command.ExecutorExited c -> accept(parts, ExecutorHandler.exited(view, c));
            case Command.ExecutorMessage c -> accept(parts, ExecutorHandler.message(view, c));
            case Command.AgentReportedVolumes c -> volumes.reported(view, c, now);
            case Command.ChangeVolume c -> answer(parts, c.ticket(), volumes.handle(view, c.change(), now));
            case Command.AgentCountedConnections c -> parts.accept(addresses.counted(view, c));
            case Command.AgentFollowedServices c -> addresses.requested(c);
            case Command.AgentReportedMesh c -> parts.accept(mesh.reported(view, c));
            case Command.AgentCheckedIn c -> accept(parts, new AgentCheckedInHandler().handle(view, c, now));
            case Command.AgentMeasuredDisk c -> accept(parts, new AgentMeasuredDiskHandler().handle(view, c, now));
            case Command.AgentEstimated c -> accept(parts, new AgentEstimatedHandler().handle(view, c, now));
            case Command.ArchiveProgress c -> uploads.report(c).forEach(agentId -> settleDrain(parts, agentId, now));
            case AgentAcceptedLaunch c -> accept(parts, agentAcceptedLaunch.handle(view, c, now));
            case Command.UnregisterAgent c -> accept(parts, unregisterAgent.handle(view, c, now));
            case AgentShutDownFramework c -> accept(parts, agentShutDownFramework.handle(view, c, now));
            case SubscribePlugin c -> accept(parts, subscribePlugin.handle(view, c, now));
            case PluginStopped c -> accept(parts, pluginStopped.handle(view, c, now));
            case InstallPlugin c -> accept(parts, installPlugin.handle(view, c, now));
            case RemovePlugin c -> accept(parts, removePlugin.handle(view, c, now));
            case ForgetPlugin c -> accept(parts, forgetPlugin.handle(view, c, now));
            case Command.StoreAlerts c -> accept(parts, StoredAlerts.store(view, c.state()));
            case Command.RecordStore c -> accept(parts, StoreRecords.set(c));
            case PlacePlugin c -> accept(parts, placePlugin.handle(view, c, now));
            case PluginBatch c -> pluginBatch(parts, c, now);
            case SubscribeFramework c -> accept(parts, subscribeFramework.handle(view, c, now));
            case FrameworkStopped c -> accept(parts, frameworkStopped.handle(view, c, now));
            case FrameworkBatch c -> frameworkBatch(parts, c, now);
            case EndFramework c -> answer(parts, c.ticket(), endFramework.handle(view, c, now));
            case TearDownFramework c -> answer(parts, c.ticket(), tearDownFramework.handle(view, c, now));
            case SetQuotas c -> answer(parts, c.ticket(), setQuotas.handle(view, c, now));
            case SetWeights c -> answer(parts, c.ticket(), setWeights.handle(view, c, now));
            case SetPriorities c -> answer(parts, c.ticket(), setPriorities.handle(view, c, now));
            case Command.SetClusterResource c -> answer(parts, c.ticket(), SetClusterResourceHandler.handle(view, c));
            case IssueToken c -> answer(parts, c.ticket(), issueToken.handle(view, c, now));
            case Command.RevokePrincipal c ->
                answer(parts, c.ticket(), RevokeTokenHandler.revokeAll(view, c.principal(), now));
            case RevokeToken c -> answer(parts, c.ticket(), revokeToken.handle(view, c, now));
            case Command.SetSecret c -> answer(parts, c.ticket(), SecretHandler.set(view, c));
            case Command.RotateSecretKey c -> answer(parts, c.ticket(), SecretHandler.rotate(c.keyId(), now));
            case Command.RemoveSecret c -> answer(parts, c.ticket(), SecretHandler.remove(view, c.id()));
            case Command.ChangeRules c -> answer(parts, c.ticket(), RulesHandler.change(view, c));
            case Command.SignalTask c -> answer(parts, c.ticket(), SignalHandler.handle(view, c));
            case Explain c -> accept(parts, explain.handle(view, c, now));
            case DeactivateAgent c -> answer(parts, c.ticket(), deactivateAgent.handle(view, c, now));
            case DrainAgent c -> answer(parts, c.ticket(), AgentRemovals.drain(view, c, now));
            case MarkAgentGone c -> answer(parts, c.ticket(), AgentRemovals.markGone(view, c, now));
            case ReactivateAgent c -> answer(parts, c.ticket(), reactivateAgent.handle(view, c, now));
            case ConvertResources c -> answer(parts, c.ticket(), convertResources.handle(view, c, now));
            case UpdateMaintenanceSchedule c ->
                answer(parts, c.ticket(), updateMaintenanceSchedule.handle(view, c, now));
            case StartMaintenance c -> startMaintenance(parts, c, now);
            case StopMaintenance c -> answer(parts, c.ticket(), stopMaintenance.handle(view, c, now));
            case PassTime c -> c.due().forEach(due -> parts.accept(passTime.handle(parts.view(), due, now)));
            case Preempt c -> accept(parts, preempt.handle(view, c, now));
            case Command.Share c -> accept(parts, sharing.handle(view, c, now));
            case MakeOffers c -> accept(parts, offerCycle.handle(view, c, now));
            case PlanMade c -> accept(parts, planMade.handle(view, c, now));
        }
    }

    /** What follows from the parts before, in the same turn: an agent that drains may have lost its last task. */
    public void settleDrain(Parts parts, AgentId agentId, Instant now) {
        parts.accept(Drains.settle(parts.view(), agentId, uploads.includes(agentId), now));
    }

    /** Likewise: a drain may no longer need to wait for tasks to move. */
    public void settleMoves(Parts parts, AgentId agentId, Instant now) {
        parts.accept(DrainMoves.settle(parts.view(), agentId, now));
    }

    /** Likewise: who is to be asked to leave these agents may have changed. */
    public void settleInverseOffers(Parts parts, List<AgentId> agents, Instant now) {
        if (!agents.isEmpty()) {
            var view = parts.view();
            parts.accept(InverseOfferRound.of(
                    view, agents, (framework, agent) -> rented.machineExpected(view, framework, agent, now), now));
        }
    }

    private void pluginBatch(Parts parts, PluginBatch command, Instant now) {
        if (Plugins.connected(parts.view(), command.pluginId(), command.incarnation())
                .isPresent()) {
            parts.accept(PluginPuts.of(command.pluginId(), command.batch()));
        }
        for (var call : command.batch().calls()) {
            if (call instanceof Put || call instanceof Delete) {
                continue;
            }
            var view = parts.view();
            Plugins.connected(view, command.pluginId(), command.incarnation())
                    .map(framework -> new Caller(
                            framework.id(),
                            command.incarnation(),
                            Optional.of(command.pluginId()),
                            Map.of(),
                            List.of()))
                    .ifPresent(caller -> parts.accept(schedulerCall.handle(view, caller, call, now)));
        }
    }

    private void frameworkBatch(Parts parts, FrameworkBatch command, Instant now) {
        var refusal = FrameworkCalls.refusal(parts.view(), command);
        if (refusal.isPresent()) {
            command.ticket().ifPresent(ticket -> answer(parts, ticket, refusal.get()));
            return;
        }
        var caller = new Caller(
                command.frameworkId(), command.incarnation(), Optional.empty(), command.faults(), command.confinedTo());
        for (var call : command.batch().calls()) {
            parts.accept(schedulerCall.handle(parts.view(), caller, call, now));
        }
        command.ticket().ifPresent(ticket -> answer(parts, ticket, Outcome.NOTHING));
    }

    private void confirmRestore(Parts parts, Command.ConfirmRestore command, Instant now) {
        boolean held = parts.view().decided().held();
        answer(parts, command.ticket(), RestoreHandler.confirm(parts.view(), command.code(), now));
        if (held && !parts.view().decided().held()) {
            parts.accept(RestoreHandler.resume(parts.view()));
            parts.accept(hold.release());
            parts.view().agents().forEach(agent -> settleDrain(parts, agent.id(), now));
        }
    }

    private void startMaintenance(Parts parts, StartMaintenance command, Instant now) {
        answer(parts, command.ticket(), startMaintenance.handle(parts.view(), command, now));
        StartMaintenanceHandler.agentsOf(parts.view(), command.machines()).forEach((agent, machine) -> {
            var draft = new Result.Draft();
            DownMachines.takeDown(parts.view(), draft, agent, machine, now);
            parts.accept(draft.build());
        });
    }

    /** To whom waits with the ticket. */
    private static void answer(Parts parts, Ticket ticket, Result result) {
        switch (result) {
            case Outcome outcome ->
                parts.accept(new Result.Draft()
                        .add(outcome)
                        .effect(new Confirm(ticket))
                        .build());
            case Refusal refusal ->
                parts.accept(new Outcome(
                        List.of(), List.of(new Refuse(ticket, refusal.code(), refusal.sentence(), refusal.losses()))));
        }
    }

    /** Commands that nobody waits for are never refused; their handlers return nothing instead. */
    private static void accept(Parts parts, Result result) {
        switch (result) {
            case Outcome outcome -> parts.accept(outcome);
            case Refusal refusal ->
                throw new IllegalStateException("No caller is waiting for this rejection: " + refusal.sentence());
        }
    }
}
