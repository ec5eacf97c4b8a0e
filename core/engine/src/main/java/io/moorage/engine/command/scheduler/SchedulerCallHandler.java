package io.moorage.engine.command.scheduler;

import io.moorage.api.ExecutorKey;
import io.moorage.api.FrameworkId;
import io.moorage.api.InverseOfferStatus;
import io.moorage.api.PluginId;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.AcceptInverseOffers;
import io.moorage.api.scheduler.SchedulerCall.Acknowledge;
import io.moorage.api.scheduler.SchedulerCall.AcknowledgeOperationStatus;
import io.moorage.api.scheduler.SchedulerCall.CancelTimer;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerCall.DeclineInverseOffers;
import io.moorage.api.scheduler.SchedulerCall.Delete;
import io.moorage.api.scheduler.SchedulerCall.Kill;
import io.moorage.api.scheduler.SchedulerCall.Put;
import io.moorage.api.scheduler.SchedulerCall.Reconcile;
import io.moorage.api.scheduler.SchedulerCall.ReconcileOperations;
import io.moorage.api.scheduler.SchedulerCall.Respond;
import io.moorage.api.scheduler.SchedulerCall.Revive;
import io.moorage.api.scheduler.SchedulerCall.SetTimer;
import io.moorage.api.scheduler.SchedulerCall.Suppress;
import io.moorage.api.scheduler.SchedulerCall.UpdateFramework;
import io.moorage.engine.change.LiveChange.AskedAgain;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.maintenance.InverseOfferAnswers;
import io.moorage.engine.command.tasks.AcknowledgeHandler;
import io.moorage.engine.command.tasks.ExecutorHandler;
import io.moorage.engine.command.tasks.KillHandler;
import io.moorage.engine.command.tasks.OperationStatuses;
import io.moorage.engine.command.tasks.ReconcileHandler;
import io.moorage.engine.discovery.AddressFeed;
import io.moorage.engine.discovery.RouteFeed;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.machines.MachineCalls;
import io.moorage.engine.machines.RentedAgents;
import io.moorage.engine.sharing.Sharing;
import io.moorage.engine.volumes.VolumeAdoption;
import io.moorage.engine.volumes.VolumeController;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Decides one call of a scheduler against what the calls before it made. */
public final class SchedulerCallHandler {
    private final StoredWorkloads stored = new StoredWorkloads();
    private final AcceptHandler accept;
    private final DeclineHandler decline = new DeclineHandler();
    private final KillHandler kill = new KillHandler();
    private final AcknowledgeHandler acknowledge = new AcknowledgeHandler();
    private final ReconcileHandler reconcile = new ReconcileHandler();
    private final SuppressionHandler suppression = new SuppressionHandler();
    private final UpdateFrameworkHandler updateFramework = new UpdateFrameworkHandler();
    private final Sharing sharing;
    private final AddressFeed addresses;
    private final RouteFeed routes;
    private final MachineCalls machines;
    private final VolumeController volumes;

    public SchedulerCallHandler(
            Sharing sharing, AddressFeed addresses, RouteFeed routes, RentedAgents rented, VolumeController volumes) {
        this.volumes = volumes;
        accept = new AcceptHandler(stored, volumes.claims());
        machines = new MachineCalls(sharing, rented);
        this.addresses = addresses;
        this.routes = routes;
        this.sharing = sharing;
    }

    /**
     * Who speaks.
     *
     * @param plugin absent for a framework that speaks over a stream of its own: it has nothing to keep or to be woken for here
     * @param faults of tasks that ask for what there is not, each with a sentence
     */
    public record Caller(
            FrameworkId frameworkId,
            Incarnation incarnation,
            Optional<PluginId> plugin,
            Map<TaskId, String> faults,
            List<Role> confinedTo) {}

    public Result.Outcome handle(View view, Caller caller, SchedulerCall call, Instant now) {
        var frameworkId = caller.frameworkId();
        return switch (call) {
            case Accept c -> answered(view, frameworkId, accept.handle(view, caller, c, now));
            case Decline c -> answered(view, frameworkId, decline.handle(view, frameworkId, c, now));
            case SchedulerCall.RequireOffers c -> decline.unlessAllOutstanding(view, frameworkId, c.offerIds(), now);
            case AcceptInverseOffers c -> {
                sharing.answer(frameworkId, c.inverseOfferIds(), Optional.empty(), now);
                yield InverseOfferAnswers.answer(
                        view, frameworkId, c.inverseOfferIds(), InverseOfferStatus.ACCEPT, c.filters(), now);
            }
            case DeclineInverseOffers c -> {
                sharing.answer(frameworkId, c.inverseOfferIds(), Optional.of(c.filters()), now);
                yield InverseOfferAnswers.answer(
                        view, frameworkId, c.inverseOfferIds(), InverseOfferStatus.DECLINE, c.filters(), now);
            }
            case Suppress c -> suppression.suppress(view, frameworkId, c);
            case Revive c -> suppression.revive(view, frameworkId, c);
            case UpdateFramework c -> updateFramework.handle(view, frameworkId, c);
            case SchedulerCall.ShutdownExecutor c ->
                ExecutorHandler.forward(
                        view, c.agentId(), new ExecutorKey(frameworkId, c.executorId()), ToAgent.ShutdownExecutor::new);
            case SchedulerCall.MessageExecutor c ->
                ExecutorHandler.message(view, c.agentId(), new ExecutorKey(frameworkId, c.executorId()), c.data());
            case Kill c -> kill.handle(view, frameworkId, c, now);
            case Acknowledge c -> acknowledge.handle(view, frameworkId, c);
            case AcknowledgeOperationStatus c -> OperationStatuses.acknowledge(view, frameworkId, c);
            case ReconcileOperations c -> OperationStatuses.reconcile(view, frameworkId, c);
            case Reconcile c -> reconcile.handle(view, frameworkId, c, now);
            case SchedulerCall.ReportDemand c -> {
                sharing.report(frameworkId, c, now);
                yield Result.Outcome.NOTHING;
            }
            case SchedulerCall.ReportEveryAgent c -> {
                sharing.report(frameworkId, c, now);
                yield Result.Outcome.NOTHING;
            }
            case SchedulerCall.ReportElastic c -> {
                sharing.report(frameworkId, c.workload(), now);
                yield Result.Outcome.NOTHING;
            }
            case SchedulerCall.SurveyCapacity c -> ofPlugin(caller, id -> machines.survey(view, frameworkId, c, now));
            case SchedulerCall.RetireAgent c -> ofPlugin(caller, id -> machines.retire(view, id, c, now));
            case SchedulerCall.ReportSupply c -> ofPlugin(caller, id -> machines.supply(frameworkId, c, now));
            case SchedulerCall.KeepAgents c -> ofPlugin(caller, id -> machines.keep(frameworkId, c));
            case SchedulerCall.ClaimVolumes c ->
                ofPlugin(caller, id -> {
                    volumes.claim(view, frameworkId, c);
                    return draft();
                });
            case SchedulerCall.AdoptVolume c ->
                ofPlugin(caller, id -> draft().add(VolumeAdoption.handle(view, volumes, frameworkId, c, now)));
            case SchedulerCall.PublishAddresses c ->
                ofPlugin(caller, id -> draft().add(addresses.publish(view, frameworkId, c)));
            case SchedulerCall.PublishRoutes c ->
                ofPlugin(caller, id -> draft().add(routes.publish(view, frameworkId, c)));
            case SchedulerCall.ReportRoutes c ->
                ofPlugin(caller, id -> draft().add(routes.report(view, frameworkId, c)));
            case Put c -> Result.Outcome.NOTHING; // PluginPuts has all of a batch
            case Delete c -> Result.Outcome.NOTHING;
            case SetTimer c ->
                ofPlugin(caller, id -> draft().effect(new Effect.SetTimer(id, caller.incarnation(), c.name(), c.at())));
            case CancelTimer c ->
                ofPlugin(caller, id -> draft().effect(new Effect.CancelTimer(id, caller.incarnation(), c.name())));
            case SchedulerCall.Io c ->
                ofPlugin(caller, id -> draft().effect(new Effect.PluginIo(id, caller.incarnation(), c.call())));
            case SchedulerCall.DeclareStored c ->
                ofPlugin(caller, id -> stored.declare(view, id, caller.incarnation(), c.access()));
            case Respond c ->
                ofPlugin(caller, id -> draft().effect(new Effect.SendResponse(c.requestId(), c.response())));
        };
    }

    /** Whoever answers offers is asked like all others, whatever it left unanswered before. */
    private static Result.Outcome answered(View view, FrameworkId frameworkId, Result.Outcome outcome) {
        var silent = view.allocation().silentRoles(frameworkId);
        return silent.isEmpty()
                ? outcome
                : draft().add(outcome)
                        .change(new AskedAgain(frameworkId, silent))
                        .build();
    }

    private static Result.Draft draft() {
        return new Result.Draft();
    }

    private static Result.Outcome ofPlugin(Caller caller, Function<PluginId, Result.Draft> made) {
        return caller.plugin().map(made).map(Result.Draft::build).orElse(Result.Outcome.NOTHING);
    }
}
