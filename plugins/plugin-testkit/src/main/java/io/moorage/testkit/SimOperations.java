package io.moorage.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.OperationId;
import io.moorage.api.OperationState;
import io.moorage.api.OperationStatus;
import io.moorage.api.Resources;
import io.moorage.api.StatusUuid;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Convert;
import io.moorage.api.scheduler.SchedulerEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Applies reservations and volume operations for {@link SchedulerHost}, and reports their results as a master does. */
final class SimOperations {
    private final Map<OperationId, OperationStatus> unacknowledged = new LinkedHashMap<>();
    private final Consumer<SchedulerEvent> mailbox;
    private long number;

    SimOperations(Consumer<SchedulerEvent> mailbox) {
        this.mailbox = mailbox;
    }

    /** Returns what is left of the offers after the operation. */
    Resources apply(Convert convert, SimAgent agent, Resources left, boolean rescinded) {
        var change = convert.change();
        assertThat(change.problem(left)).as("the error of %s", change).isEmpty();
        if (rescinded) {
            convert.operationId().ifPresent(id -> send(notApplied(id, OperationState.OPERATION_ERROR)));
        } else {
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
        }
        return left.apply(change);
    }

    void acknowledge(OperationId id) {
        unacknowledged.remove(id);
    }

    void reconcile(SchedulerCall.ReconcileOperations call) {
        var ids = call.operations().stream()
                .map(SchedulerCall.OperationReference::operationId)
                .toList();
        for (var id : ids.isEmpty() ? unacknowledged.keySet() : ids) {
            send(unacknowledged
                    .getOrDefault(id, notApplied(id, OperationState.OPERATION_UNKNOWN))
                    .withoutUuid());
        }
    }

    void resend() {
        unacknowledged.values().forEach(this::send);
    }

    private static OperationStatus notApplied(OperationId id, OperationState state) {
        return new OperationStatus(id, state, "", Resources.NONE, Optional.empty());
    }

    private void send(OperationStatus status) {
        mailbox.accept(new SchedulerEvent.UpdateOperationStatus(status));
    }
}
