package io.moorage.driver;

import java.util.Collection;
import java.util.Optional;
import org.apache.mesos.Protos.ExecutorID;
import org.apache.mesos.Protos.Filters;
import org.apache.mesos.Protos.Offer;
import org.apache.mesos.Protos.OfferID;
import org.apache.mesos.Protos.Request;
import org.apache.mesos.Protos.SlaveID;
import org.apache.mesos.Protos.TaskID;
import org.apache.mesos.Protos.TaskStatus;

/** The bodies of v1 calls. They embed the driver API's messages unchanged, because the field numbers are equal. */
final class CallBodies {
    private static final int STATUS_UUID = 11;
    private static final int OPERATION_ID = 12;

    private CallBodies() {}

    static ProtoWriter accept(Collection<OfferID> offers, Collection<Offer.Operation> operations, Filters filters) {
        ProtoWriter body = offerIds(offers);
        for (Offer.Operation operation : operations) {
            byte[] encoded = operation.toByteArray();
            if (!new ProtoFields(encoded).repeated(OPERATION_ID).isEmpty()) {
                throw new IllegalArgumentException(
                        "Cannot accept an operation with an 'id': the driver has no callback for its status. Clear the field.");
            }
            body.bytes(2, encoded);
        }
        return body.bytes(3, filters.toByteArray());
    }

    /** Both responses to inverse offers have the same layout. */
    static ProtoWriter decline(Collection<OfferID> offers, Filters filters) {
        return offerIds(offers).bytes(2, filters.toByteArray());
    }

    static ProtoWriter roles(Collection<String> roles) {
        return new ProtoWriter().strings(1, roles);
    }

    static ProtoWriter task(TaskID task) {
        return new ProtoWriter().bytes(1, task.toByteArray());
    }

    /** Returns nothing for an update that needs no acknowledgement. */
    static Optional<ProtoWriter> acknowledge(TaskStatus status) {
        byte[] uuid = new ProtoFields(status.toByteArray()).bytes(STATUS_UUID);
        if (uuid.length == 0 || !status.hasSlaveId()) {
            return Optional.empty();
        }
        return Optional.of(new ProtoWriter()
                .bytes(1, status.getSlaveId().toByteArray())
                .bytes(2, status.getTaskId().toByteArray())
                .bytes(3, uuid));
    }

    static ProtoWriter reconcile(Collection<TaskStatus> statuses) {
        ProtoWriter body = new ProtoWriter();
        for (TaskStatus status : statuses) {
            ProtoWriter task = task(status.getTaskId());
            body.message(
                    1, status.hasSlaveId() ? task.bytes(2, status.getSlaveId().toByteArray()) : task);
        }
        return body;
    }

    static ProtoWriter message(ExecutorID executor, SlaveID agent, byte[] data) {
        return new ProtoWriter()
                .bytes(1, agent.toByteArray())
                .bytes(2, executor.toByteArray())
                .bytes(3, data);
    }

    static ProtoWriter request(Collection<Request> requests) {
        ProtoWriter body = new ProtoWriter();
        requests.forEach(request -> body.bytes(1, request.toByteArray()));
        return body;
    }

    private static ProtoWriter offerIds(Collection<OfferID> offers) {
        ProtoWriter body = new ProtoWriter();
        offers.forEach(offer -> body.bytes(1, offer.toByteArray()));
        return body;
    }
}
