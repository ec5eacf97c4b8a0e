package io.moorage.link;

import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** The parts of a launch that start or fail together: single tasks and task groups. */
public final class LaunchUnits {
    private LaunchUnits() {}

    /** Splits tasks into the units that launch together: groups and single tasks. */
    public static List<List<TaskInfo>> split(List<TaskInfo> tasks) {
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

    /** Returns the error message for a unit that no agent can hold. */
    public static String tooLarge(List<TaskInfo> unit, long bytes, long bytesMax) {
        return "Cannot launch task '%s': its description%s has %d bytes (limit %d). Pass large data as files."
                .formatted(
                        unit.getFirst().taskId().value(), unit.size() > 1 ? ", with its group," : "", bytes, bytesMax);
    }
}
