package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A child that its owner has declared. It is committed before the child's kind receives a request about it.
 *
 * @param order its position among its owner's children
 * @param revision the hash of the complete definition that the submission produced; empty until that is reported
 */
record ChildRecord(
        String owner,
        String kind,
        String id,
        int order,
        JsonNode definition,
        boolean takeOver,
        Phase phase,
        String revision) {

    /** The work that remains. */
    enum Phase {
        SUBMITTING,
        SUBMITTED,
        REMOVING,
        /** Its kind has accepted the removal, and its tasks are stopping. */
        REMOVED
    }

    /** Compares two definitions. A stored number may be read back as another type. */
    static boolean same(JsonNode one, JsonNode other) {
        return one.equals(
                (left, right) -> left.isNumber() && right.isNumber()
                        ? Double.compare(left.asDouble(), right.asDouble())
                        : left.equals(right) ? 0 : 1,
                other);
    }

    String name() {
        return kind + ":" + id;
    }

    boolean declared() {
        return phase == Phase.SUBMITTING || phase == Phase.SUBMITTED;
    }

    ChildRecord in(Phase next, String reported) {
        return new ChildRecord(owner, kind, id, order, definition, takeOver, next, reported);
    }

    ChildRecord at(int position) {
        return new ChildRecord(owner, kind, id, position, definition, takeOver, phase, revision);
    }
}
