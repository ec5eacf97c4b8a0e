package io.moorage.master.lists;

import java.util.HashMap;
import java.util.Map;

/** A running total of active tasks and of the resources that they and their executors hold. */
final class Allocation {
    final Amounts resources = new Amounts();
    final Map<String, Integer> tasksByStatus = new HashMap<>();

    void add(Allocation other) {
        resources.add(other.resources);
        other.tasksByStatus.forEach((status, count) -> tasksByStatus.merge(status, count, Integer::sum));
    }

    int tasks() {
        return tasksByStatus.values().stream().mapToInt(Integer::intValue).sum();
    }
}
