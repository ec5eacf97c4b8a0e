package io.moorage.driver;

import org.apache.mesos.Protos.FrameworkInfo;

/** The calls of {@code mesos/v1/scheduler/scheduler.proto}: each one's enum number and the field of its body. */
enum CallType {
    SUBSCRIBE(1, 3),
    TEARDOWN(2, 0),
    ACCEPT(3, 4),
    DECLINE(4, 5),
    REVIVE(5, 15),
    KILL(6, 6),
    ACKNOWLEDGE(8, 8),
    RECONCILE(9, 9),
    MESSAGE(10, 10),
    REQUEST(11, 11),
    SUPPRESS(12, 16),
    ACCEPT_INVERSE_OFFERS(13, 13),
    DECLINE_INVERSE_OFFERS(14, 14),
    UPDATE_FRAMEWORK(17, 19);

    private final int number;
    private final int bodyField;

    CallType(int number, int bodyField) {
        this.number = number;
        this.bodyField = bodyField;
    }

    byte[] encode(FrameworkInfo framework, ProtoWriter body) {
        ProtoWriter call = new ProtoWriter().number(2, number);
        if (framework.hasId()) {
            call.bytes(1, framework.getId().toByteArray());
        }
        return (bodyField == 0 ? call : call.message(bodyField, body)).toByteArray();
    }
}
