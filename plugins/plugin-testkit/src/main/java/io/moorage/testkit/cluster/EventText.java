package io.moorage.testkit.cluster;

import io.moorage.api.Id;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import java.util.List;
import java.util.stream.Collectors;

/** Events and calls as one line each, for people who read what led to a failure. */
final class EventText {
    private static final int LISTED_MAX = 5;

    private EventText() {}

    static String of(SchedulerEvent event) {
        return switch (event) {
            case SchedulerEvent.Subscribed subscribed ->
                "Subscribed as " + subscribed.frameworkId().value();
            case SchedulerEvent.Offers made ->
                "Offers: "
                        + list(made.offers().stream()
                                .map(offer -> "%s of %s with %s"
                                        .formatted(offer.id().value(), offer.hostname(), offer.resources()))
                                .toList());
            case SchedulerEvent.Rescind rescind ->
                "Rescind of offer " + rescind.offerId().value();
            case SchedulerEvent.InverseOffers asked ->
                "InverseOffers: "
                        + list(asked.inverseOffers().stream()
                                .map(offer -> "%s of %s %s"
                                        .formatted(
                                                offer.id().value(),
                                                offer.agentId().value(),
                                                offer.unavailability()))
                                .toList());
            case SchedulerEvent.RescindInverseOffer rescind ->
                "RescindInverseOffer " + rescind.inverseOfferId().value();
            case SchedulerEvent.Update update ->
                "Update: %s is %s%s"
                        .formatted(
                                update.status().taskId().value(),
                                update.status().state(),
                                update.status()
                                        .reason()
                                        .map(reason -> ", " + reason)
                                        .orElse(""));
            case SchedulerEvent.UpdateOperationStatus update ->
                "operation '%s': %s %s"
                        .formatted(
                                update.status().operationId().value(),
                                update.status().state(),
                                update.status().message());
            case SchedulerEvent.UpdateRefused refused -> "UpdateRefused: " + refused.message();
            case SchedulerEvent.Failure failure ->
                "Failure of agent " + failure.agentId().value();
            case SchedulerEvent.AgentRecovered recovered ->
                "AgentRecovered: %s is %s".formatted(recovered.agentId().value(), recovered.fate());
            case SchedulerEvent.Recovered recovered -> "Recovered";
            case SchedulerEvent.ExecutorMessage message ->
                "ExecutorMessage: " + message.executorId().value();
            case SchedulerEvent.ReleaseRequested release ->
                "ReleaseRequested: " + release.requests().size();
            case SchedulerEvent.CapacitySurveyed surveyed ->
                "CapacitySurveyed: %d shortages, %d agents"
                        .formatted(
                                surveyed.survey().shortages().size(),
                                surveyed.survey().agents().size());
            case SchedulerEvent.VolumesChanged changed ->
                "VolumesChanged: %d changed, %d removed"
                        .formatted(changed.volumes().size(), changed.removed().size());
            case SchedulerEvent.StopRequested stop ->
                "StopRequested: " + stop.taskId().value();
            case SchedulerEvent.RoutesReported reported ->
                "RoutesReported: %d workloads".formatted(reported.workloads().size());
            case SchedulerEvent.RoutesPublished published ->
                "RoutesPublished: %d workloads".formatted(published.changed().size());
            case SchedulerEvent.ConnectionsCounted counted ->
                "ConnectionsCounted: %d services".formatted(counted.services().size());
            case SchedulerEvent.AgentsChanged changed ->
                "AgentsChanged: %d changed, %d removed"
                        .formatted(changed.agents().size(), changed.removed().size());
            case SchedulerEvent.ExecutorExited exited ->
                "ExecutorExited: " + exited.executorId().value();
            case SchedulerEvent.TimerFired fired -> "TimerFired: " + fired.name();
            case SchedulerEvent.Requested requested ->
                "Requested: %s %s %s"
                        .formatted(
                                requested.request().method(),
                                requested.request().path(),
                                requested.request().body().toUtf8());
            case SchedulerEvent.Error error -> "Error: " + error.message();
        };
    }

    static String of(SchedulerCall call) {
        return switch (call) {
            case SchedulerCall.Accept accept ->
                "Accept of %s: %s"
                        .formatted(
                                ids(accept.offerIds()),
                                list(accept.operations().stream()
                                        .flatMap(operation -> operation.tasks().stream())
                                        .map(task -> "launch " + task.taskId().value())
                                        .toList()));
            case SchedulerCall.Decline decline ->
                "Decline of %s for %s"
                        .formatted(ids(decline.offerIds()), decline.filters().refuse());
            case SchedulerCall.RequireOffers require -> "RequireOffers " + ids(require.offerIds());
            case SchedulerCall.AcknowledgeOperationStatus acknowledge ->
                "AcknowledgeOperationStatus of operation '%s'"
                        .formatted(acknowledge.operationId().value());
            case SchedulerCall.ReconcileOperations reconcile ->
                "ReconcileOperations of %d operations"
                        .formatted(reconcile.operations().size());
            case SchedulerCall.AcceptInverseOffers accept ->
                "AcceptInverseOffers %s for %s"
                        .formatted(
                                ids(accept.inverseOfferIds()), accept.filters().refuse());
            case SchedulerCall.DeclineInverseOffers decline ->
                "DeclineInverseOffers %s for %s"
                        .formatted(
                                ids(decline.inverseOfferIds()),
                                decline.filters().refuse());
            case SchedulerCall.Suppress suppress -> "Suppress";
            case SchedulerCall.Revive revive -> "Revive";
            case SchedulerCall.UpdateFramework update ->
                "UpdateFramework of " + update.info().name();
            case SchedulerCall.Kill kill -> "Kill of " + kill.taskId().value();
            case SchedulerCall.Acknowledge acknowledge ->
                "Acknowledge of an update of " + acknowledge.taskId().value();
            case SchedulerCall.Reconcile reconcile ->
                reconcile.tasks().isEmpty()
                        ? "Reconcile of all"
                        : "Reconcile of "
                                + ids(reconcile.tasks().stream()
                                        .map(SchedulerCall.TaskReference::taskId)
                                        .toList());
            case SchedulerCall.Put put -> "Put of " + put.key();
            case SchedulerCall.Delete delete -> "Delete of " + delete.key();
            case SchedulerCall.SetTimer timer -> "SetTimer %s at %s".formatted(timer.name(), timer.at());
            case SchedulerCall.ShutdownExecutor shutdown ->
                "ShutdownExecutor " + shutdown.executorId().value();
            case SchedulerCall.MessageExecutor message ->
                "MessageExecutor " + message.executorId().value();
            case SchedulerCall.CancelTimer timer -> "CancelTimer " + timer.name();
            case SchedulerCall.DeclareStored stored -> "DeclareStored";
            case SchedulerCall.SurveyCapacity survey ->
                "SurveyCapacity: " + survey.templates().size();
            case SchedulerCall.RetireAgent retire ->
                "RetireAgent %s %s".formatted(retire.agentId().value(), retire.retirement());
            case SchedulerCall.ReportSupply supply ->
                "ReportSupply: " + supply.notes().size();
            case SchedulerCall.ReportEveryAgent everyAgent ->
                "ReportEveryAgent: " + everyAgent.workloads().size();
            case SchedulerCall.KeepAgents keep -> "KeepAgents: " + keep.agents().size();
            case SchedulerCall.ClaimVolumes claims ->
                "ClaimVolumes: " + claims.uses().size();
            case SchedulerCall.AdoptVolume adopt -> "AdoptVolume: " + adopt.name();
            case SchedulerCall.PublishAddresses addresses -> "PublishAddresses";
            case SchedulerCall.PublishRoutes routes -> "PublishRoutes";
            case SchedulerCall.ReportRoutes report -> "ReportRoutes";
            case SchedulerCall.ReportDemand demand -> "ReportDemand";
            case SchedulerCall.ReportElastic elastic ->
                "ReportElastic " + elastic.workload().id();
            case SchedulerCall.Io io -> io.call().getClass().getSimpleName();
            case SchedulerCall.Respond respond ->
                "Respond with " + respond.response().status();
        };
    }

    private static String ids(List<? extends Id> ids) {
        return list(ids.stream().map(Id::value).toList());
    }

    private static String list(List<String> texts) {
        return texts.stream().limit(LISTED_MAX).collect(Collectors.joining("; "))
                + (texts.size() > LISTED_MAX ? " and %d more".formatted(texts.size() - LISTED_MAX) : "");
    }
}
