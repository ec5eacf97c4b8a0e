package io.moorage.master.lists;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskStatus;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.notice.ChangeText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Some tasks of one framework in one role.
 *
 * @param failures those whose latest update is bad news
 * @param active the numbers of those that have not ended, by status
 */
record TaskTotals(Claimant holder, List<TaskRow> rows, List<TaskRow> failures, Map<String, Integer> active) {
    static TaskTotals of(FrameworkId framework, Role role, List<TaskRow> rows) {
        var failures = new ArrayList<TaskRow>();
        var counts = new HashMap<String, int[]>();
        for (var row : rows) {
            if (row.update().filter(TaskTotals::isBadNews).isPresent()) {
                failures.add(row);
            }
            if (!row.state().terminal()) {
                counts.computeIfAbsent(row.status(), absent -> new int[1])[0]++;
            }
        }
        return new TaskTotals(
                new Claimant(framework, role),
                rows,
                List.copyOf(failures),
                counts.entrySet().stream()
                        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, count -> count.getValue()[0])));
    }

    private static boolean isBadNews(TaskStatus update) {
        return ChangeText.isFailure(update) || update.preempted();
    }
}
