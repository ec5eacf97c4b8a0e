package io.moorage.agent.engine;

import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** Finds the members of task groups. */
final class TaskGroups {
    private TaskGroups() {}

    /** Splits tasks into the units that launch together: groups and single tasks. */
    static List<List<TaskInfo>> split(List<TaskInfo> tasks) {
        var units = new ArrayList<List<TaskInfo>>();
        var groups = new HashMap<List<TaskId>, List<TaskInfo>>();
        for (var task : tasks) {
            List<TaskInfo> unit = task.group().isEmpty()
                    ? new ArrayList<>(1)
                    : groups.computeIfAbsent(task.group(), ids -> new ArrayList<>());
            if (unit.isEmpty()) {
                units.add(unit);
            }
            unit.add(task);
        }
        return units;
    }

    /** Returns the active tasks in the group of a task. */
    static List<HeldTask> members(Turn turn, HeldTask held) {
        return held.group().stream()
                .flatMap(id -> turn.image().task(held.frameworkId(), id).stream())
                .filter(member -> member.live() && member.group().equals(held.group()))
                .toList();
    }
}
