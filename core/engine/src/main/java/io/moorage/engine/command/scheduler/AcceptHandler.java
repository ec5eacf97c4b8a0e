package io.moorage.engine.command.scheduler;

import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.OperationState;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerCall.Launch;
import io.moorage.api.tenancy.Requester;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.change.OfferEnd.Cause;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.tasks.OperationStatuses;
import io.moorage.engine.command.tasks.Statuses;
import io.moorage.engine.state.OfferedDevices;
import io.moorage.engine.volumes.VolumeClaims;
import io.moorage.engine.volumes.VolumeLaunches;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Uses offers. Offers that are void drop every operation; one that is wrong is an error of its own and the next is tried
 * against what is left; what none took is declined with the filters, but for what operations made.
 */
final class AcceptHandler {
    private final TaskValidation validation = new TaskValidation();
    private final AlikeTasks alike = new AlikeTasks();
    private final StoredWorkloads stored;
    private final VolumeClaims claims;

    AcceptHandler(StoredWorkloads stored, VolumeClaims claims) {
        this.claims = claims;
        this.stored = stored;
    }

    Result.Outcome handle(View view, SchedulerCallHandler.Caller caller, Accept call, Instant now) {
        var frameworkId = caller.frameworkId();
        var draft = new Result.Draft();
        var offers = new ArrayList<MadeOffer>();
        var problem = gather(view, frameworkId, call, offers);
        offers.forEach(offer -> Rescinds.ofOthers(view, draft, offer, frameworkId, Cause.ACCEPTED));
        if (problem.isPresent()) {
            drop(view, draft, frameworkId, call, OperationState.OPERATION_ERROR, problem.get(), now);
            return draft.build();
        }
        var first = offers.get(0);
        var agent = view.agent(first.agentId());
        if (agent.isEmpty() || !agent.get().connected()) {
            var gone = "the agent is no longer available";
            drop(view, draft, frameworkId, call, OperationState.OPERATION_DROPPED, gone, now);
            return draft.build();
        }
        var offered = Resources.sum(offers.stream().map(MadeOffer::resources).toList())
                .withSharedOnce();
        var role = first.roleOf(frameworkId).orElseThrow();
        var devices = OfferedDevices.of(
                view.state(),
                agent.get(),
                new Claimant(frameworkId, role),
                offers::contains,
                () -> view.allocation().offersOf(first.agentId()));
        var volumes = new VolumeLaunches(view, claims, frameworkId, role, agent.get(), now);
        var use = new OfferUse(
                view, draft, frameworkId, role, agent.get(), offered, devices, volumes, caller.faults(), now);
        var authorization = new LaunchAuthorization(view, draft, caller, role, stored.declaration(view, caller), now);
        use.apply(
                authorization.filter(call.operations()),
                Requester.of(caller.confinedTo(), view.launchPolicy()),
                validation,
                alike);
        Rescinds.holding(view, draft, agent.get(), use.destroyed(), offers);
        boolean used = !use.left().equals(offered);
        if (!used || !call.filters().refuse().isZero()) {
            DeclineHandler.refuse(draft, frameworkId, first, use.left().minus(use.fresh()), call.filters(), now);
        }
        var outcome = draft.build();
        var unsupported = view.capabilities()
                .registryProblem(outcome.changes())
                .or(() -> view.capabilities().batchProblem(outcome.changes()));
        if (unsupported.isEmpty()) {
            return outcome;
        }
        var rejection = new Result.Draft();
        offers.forEach(offer -> Rescinds.ofOthers(view, rejection, offer, frameworkId, Cause.ACCEPTED));
        drop(view, rejection, frameworkId, call, OperationState.OPERATION_ERROR, unsupported.get(), now);
        DeclineHandler.refuse(rejection, frameworkId, first, offered, call.filters(), now);
        return rejection.build();
    }

    /** Fills in the offers that are the caller's; returns what is wrong with the rest. */
    private static Optional<String> gather(View view, FrameworkId frameworkId, Accept call, List<MadeOffer> offers) {
        Optional<String> problem = call.offerIds().isEmpty() ? Optional.of("no offer was specified") : Optional.empty();
        Set<OfferId> seen = new HashSet<>();
        for (var offerId : call.offerIds()) {
            var offer = view.live().offers().find(offerId).filter(made -> made.offeredTo(frameworkId));
            if (!seen.add(offerId)) {
                problem = Optional.of("offer '%s' is listed twice".formatted(offerId.value()));
            } else if (offer.isEmpty()) {
                problem = Optional.of("offer '%s' is not outstanding: %s"
                        .formatted(offerId.value(), whyNot(view, frameworkId, offerId)));
            } else {
                offers.add(offer.get());
            }
        }
        if (offers.stream().skip(1).anyMatch(offer -> isElsewhere(offer, offers.getFirst(), frameworkId))) {
            problem = Optional.of("the offers span more than one agent or role");
        }
        return problem;
    }

    private static boolean isElsewhere(MadeOffer offer, MadeOffer first, FrameworkId frameworkId) {
        return !offer.agentId().equals(first.agentId())
                || !offer.roleOf(frameworkId).equals(first.roleOf(frameworkId));
    }

    private static String whyNot(View view, FrameworkId frameworkId, OfferId offerId) {
        var offers = view.live().offers();
        long number = offers.numberOf(offerId);
        if (number < 0 || number >= offers.nextNumber()) {
            return "this master did not make the offer, and offers from a previous leader are invalid";
        }
        if (offers.find(number).isPresent()) {
            return "it is not currently offered to this framework";
        }
        return view.allocation()
                .endOf(number)
                .filter(end -> !end.by().equals(Optional.of(frameworkId)))
                .map(end -> end.cause().sentence())
                .orElse("it was already accepted or declined, or expired long ago");
    }

    private static void drop(
            View view,
            Result.Draft draft,
            FrameworkId frameworkId,
            Accept call,
            OperationState state,
            String problem,
            Instant now) {
        for (var operation : call.operations()) {
            switch (operation) {
                case Launch launch ->
                    launch.tasks().forEach(task -> drop(view, draft, frameworkId, task, problem, now));
                case SchedulerCall.LaunchGroup group ->
                    group.tasks().forEach(task -> drop(view, draft, frameworkId, task, problem, now));
                case Convert convert -> {
                    var sentence = "Cannot apply an operation: %s. Wait for the next offer.".formatted(problem);
                    OperationStatuses.failed(view, draft, frameworkId, convert, state, sentence, Optional.empty());
                }
            }
        }
    }

    private static void drop(
            View view, Result.Draft draft, FrameworkId frameworkId, TaskInfo task, String problem, Instant now) {
        Outbox.update(
                view,
                draft,
                frameworkId,
                Statuses.of(
                        task.taskId(),
                        Statuses.legacy(TaskState.TASK_DROPPED, view.partitionAware(frameworkId)),
                        StatusReason.INVALID_OFFERS,
                        "Cannot launch task '%s': %s. Wait for the next offer."
                                .formatted(task.taskId().value(), problem),
                        Optional.of(task.agentId()),
                        now));
    }
}
