package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OperationId;
import io.moorage.api.OperationState;
import io.moorage.api.OperationStatus;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusUuid;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.command.volumes.OperationValidation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Applies reservations and volume operations for {@link SchedulerHost}, and reports their results as a master does. */
final class SimOperations {
    private final Map<OperationId, OperationStatus> unacknowledged = new LinkedHashMap<>();
    private final Consumer<SchedulerEvent> mailbox;
    private long number;

    SimOperations(Consumer<SchedulerEvent> mailbox) {
        this.mailbox = mailbox;
    }

    /** Returns what is left of the offers after the operation. */
    Resources apply(Convert convert, SimAgent agent, Role role, FrameworkInfo framework, Resources left) {
        var change = convert.change();
        assertThat(change.problem(left)).as("the error of %s", change).isEmpty();
        var problem = OperationValidation.problem(change, role, framework, left, agent.total);
        if (problem.isPresent()) {
            reject(convert, problem.get(), Optional.of(agent.id));
            return left;
        }
        agent.total = agent.total.apply(change);
        convert.operationId().ifPresent(id -> {
            var status = new OperationStatus(
                    id,
                    OperationState.OPERATION_FINISHED,
                    "",
                    change.converted(),
                    Optional.of(agent.id),
                    Optional.of(new StatusUuid("operation-" + number++)));
            unacknowledged.put(id, status);
            send(status);
        });
        return left.apply(change);
    }

    void reject(Convert convert, String message, Optional<AgentId> agentId) {
        convert.operationId()
                .ifPresent(id -> send(
                        new OperationStatus(id, OperationState.OPERATION_ERROR, message, Resources.NONE, agentId)));
    }

    void acknowledge(SchedulerCall.AcknowledgeOperationStatus call) {
        unacknowledged.computeIfPresent(
                call.operationId(), (id, status) -> status.uuid().equals(Optional.of(call.uuid())) ? null : status);
    }

    /** @param ofUnknown returns the state of an unknown operation on an agent */
    void reconcile(SchedulerCall.ReconcileOperations call, Function<AgentId, OperationState> ofUnknown) {
        if (call.operations().isEmpty()) {
            unacknowledged.values().forEach(status -> send(status.withoutUuid()));
        }
        for (var asked : call.operations()) {
            var state = asked.agentId().map(ofUnknown).orElse(OperationState.OPERATION_UNKNOWN);
            var unknown = new OperationStatus(asked.operationId(), state, "", Resources.NONE, asked.agentId());
            send(unacknowledged.getOrDefault(asked.operationId(), unknown).withoutUuid());
        }
    }

    void resend() {
        unacknowledged.values().forEach(this::send);
    }

    private void send(OperationStatus status) {
        mailbox.accept(new SchedulerEvent.UpdateOperationStatus(status));
    }
}
