package io.moorage.engine.command.tasks;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.OperationId;
import io.moorage.api.OperationState;
import io.moorage.api.OperationStatus;
import io.moorage.api.Resources;
import io.moorage.api.StatusUuid;
import io.moorage.api.scheduler.SchedulerCall.AcknowledgeOperationStatus;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerCall.OperationReference;
import io.moorage.api.scheduler.SchedulerCall.ReconcileOperations;
import io.moorage.api.scheduler.SchedulerEvent.UpdateOperationStatus;
import io.moorage.engine.change.DurableChange.OperationAcknowledged;
import io.moorage.engine.change.DurableChange.OperationFinished;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.OperationJudged;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.FinishedOperation;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Tells what became of operations, of those that have an id. What is done is told again until the framework has acknowledged it, and is
 * remembered as long; what was wrong is told once, as in Mesos.
 */
public final class OperationStatuses {
    private OperationStatuses() {}

    public static void finished(
            View view, Result.Draft draft, FrameworkId frameworkId, Convert operation, AgentId agentId, Instant now) {
        draft.effect(new OperationJudged(operation.change(), OperationState.OPERATION_FINISHED));
        operation.operationId().ifPresent(id -> {
            var status = new OperationStatus(
                    id,
                    OperationState.OPERATION_FINISHED,
                    "",
                    operation.change().converted(),
                    Optional.of(agentId),
                    Optional.of(uuid(view, frameworkId, id, now)));
            draft.change(new OperationFinished(frameworkId, status, now));
            Outbox.send(view, draft, frameworkId, new UpdateOperationStatus(status));
        });
    }

    /** Another whenever the id is used again, and the same on every replay. */
    private static StatusUuid uuid(View view, FrameworkId frameworkId, OperationId id, Instant now) {
        var name = "%s %d %s %s".formatted(frameworkId.value(), view.epoch().term(), id.value(), now);
        return new StatusUuid(
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
    }

    /** Nothing of it is done. */
    public static void failed(
            View view,
            Result.Draft draft,
            FrameworkId frameworkId,
            Convert operation,
            OperationState state,
            String message,
            Optional<AgentId> agentId) {
        draft.effect(new OperationJudged(operation.change(), state));
        operation
                .operationId()
                .ifPresent(id -> Outbox.send(
                        view,
                        draft,
                        frameworkId,
                        new UpdateOperationStatus(new OperationStatus(id, state, message, Resources.NONE, agentId))));
    }

    /** Why an operation is not done though nothing is wrong with it: the framework hears of none any more. */
    public static Optional<String> unheard(View view, FrameworkId frameworkId, Convert operation) {
        return view.framework(frameworkId)
                .filter(framework -> operation.operationId().isPresent()
                        && framework.operations().size() >= DecidedFramework.OPERATIONS_MAX)
                .map(framework ->
                        "The framework already has %d operations with an unacknowledged status. Acknowledge them first."
                                .formatted(framework.operations().size()));
    }

    public static void again(View view, Result.Draft draft, FrameworkId frameworkId, OperationId operationId) {
        view.framework(frameworkId)
                .flatMap(framework -> framework.operation(operationId))
                .ifPresent(operation ->
                        Outbox.send(view, draft, frameworkId, new UpdateOperationStatus(operation.status())));
    }

    /** What a framework that comes back has not acknowledged yet. */
    public static List<UpdateOperationStatus> unacknowledged(View view, FrameworkId frameworkId) {
        return view.framework(frameworkId).stream()
                .flatMap(framework -> framework.operations().stream())
                .map(FinishedOperation::status)
                .map(UpdateOperationStatus::new)
                .toList();
    }

    public static Result.Outcome acknowledge(View view, FrameworkId frameworkId, AcknowledgeOperationStatus call) {
        boolean isLatest = view.framework(frameworkId)
                .flatMap(framework -> framework.operation(call.operationId()))
                .flatMap(operation -> operation.status().uuid())
                .filter(call.uuid()::equals)
                .isPresent();
        return isLatest
                ? new Result.Draft()
                        .change(new OperationAcknowledged(frameworkId, call.operationId()))
                        .build()
                : Result.Outcome.NOTHING;
    }

    /** In Mesos' order of answers; none of them is to be acknowledged. */
    public static Result.Outcome reconcile(View view, FrameworkId frameworkId, ReconcileOperations call) {
        var draft = new Result.Draft();
        var framework = view.framework(frameworkId);
        if (call.operations().isEmpty()) {
            unacknowledged(view, frameworkId)
                    .forEach(update -> Outbox.send(
                            view,
                            draft,
                            frameworkId,
                            new UpdateOperationStatus(update.status().withoutUuid())));
        }
        for (var asked : call.operations()) {
            var status = framework
                    .flatMap(known -> known.operation(asked.operationId()))
                    .map(operation -> operation.status().withoutUuid())
                    .orElseGet(() -> unknown(view, frameworkId, asked));
            Outbox.send(view, draft, frameworkId, new UpdateOperationStatus(status));
        }
        return draft.build();
    }

    private static OperationStatus unknown(View view, FrameworkId frameworkId, OperationReference asked) {
        var state = asked.agentId().map(id -> fate(view, frameworkId, id)).orElse(OperationState.OPERATION_UNKNOWN);
        var message = switch (state) {
            case OPERATION_RECOVERING -> "Reconciliation: The agent has not re-registered with this master yet";
            case OPERATION_UNREACHABLE -> "Reconciliation: The agent is unreachable";
            case OPERATION_GONE_BY_OPERATOR -> "Reconciliation: The agent was marked gone";
            default -> "Reconciliation: Operation is unknown"; // in Mesos' words
        };
        return new OperationStatus(asked.operationId(), state, message, Resources.NONE, asked.agentId());
    }

    private static OperationState fate(View view, FrameworkId frameworkId, AgentId id) {
        if (view.live().awaited().containsKey(id)) {
            return OperationState.OPERATION_RECOVERING;
        }
        return view.decided()
                .agent(id)
                .map(agent -> switch (agent.standing()) {
                    case ADMITTED -> OperationState.OPERATION_UNKNOWN;
                    case UNREACHABLE, DOWN -> OperationState.OPERATION_UNREACHABLE;
                    case GONE ->
                        agent.markedGone() || !view.usesMesosApi(frameworkId)
                                ? OperationState.OPERATION_GONE_BY_OPERATOR
                                : OperationState.OPERATION_UNKNOWN;
                })
                .orElse(OperationState.OPERATION_UNKNOWN);
    }
}
