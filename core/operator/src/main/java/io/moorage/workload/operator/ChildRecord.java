package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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
        String revision,
        Optional<OperatorOutput.Once> once) {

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
        return new ChildRecord(owner, kind, id, order, definition, takeOver, next, reported, once);
    }

    ChildRecord at(int position) {
        return new ChildRecord(owner, kind, id, position, definition, takeOver, phase, revision, once);
    }

    OperatorOutput.DeclaredChild declaration() {
        return new OperatorOutput.DeclaredChild(kind, id, definition, false, takeOver, once);
    }

    boolean shared() {
        return parameters().containsKey("shared");
    }

    String token() {
        return once.map(OperatorOutput.Once::token).orElse("");
    }

    Map<String, List<String>> parameters() {
        return once.map(OperatorOutput.Once::parameters).orElse(Map.of());
    }

    /** Returns the child that a dry run submits. */
    static ChildRecord checked(String owner, OperatorOutput.Request check) {
        int colon = check.target().indexOf(':');
        var query = check.query();
        return new ChildRecord(
                owner,
                check.target().substring(0, Math.max(0, colon)),
                check.target().substring(colon + 1),
                0,
                check.arguments().path("body"),
                query.containsKey("takeOver"),
                Phase.SUBMITTING,
                "",
                Optional.of(new OperatorOutput.Once("", query)));
    }

    ChildRecord withParameter(String name, String value) {
        var all = new TreeMap<>(parameters());
        all.put(name, List.of(value));
        return new ChildRecord(
                owner,
                kind,
                id,
                order,
                definition,
                takeOver,
                phase,
                revision,
                Optional.of(new OperatorOutput.Once(token(), all)));
    }
}
