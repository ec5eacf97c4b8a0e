package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Resources;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.reclaim.Lending;
import java.util.HashMap;
import java.util.Map;

/** A running total of active tasks and of the resources that they and their executors hold. */
final class Allocation {
    final Amounts resources = new Amounts();
    /** What is {@linkplain Lending lent}; it is not a part of {@link #resources}. */
    final Amounts lent = new Amounts();

    final Map<String, Integer> tasksByStatus = new HashMap<>();

    void add(Allocation other) {
        resources.add(other.resources);
        lent.add(other.lent);
        other.tasksByStatus.forEach((status, count) -> tasksByStatus.merge(status, count, Integer::sum));
    }

    void hold(LiveAgent agent, Resources held) {
        resources.add(Lending.allocated(agent, held).exclusive());
        lent.add(Lending.lent(agent, held));
    }

    void writeTo(ObjectNode json) {
        resources.writeTo(json, "allocated");
        lent.writeTo(json, "revocableInUse");
    }

    int tasks() {
        return tasksByStatus.values().stream().mapToInt(Integer::intValue).sum();
    }
}
