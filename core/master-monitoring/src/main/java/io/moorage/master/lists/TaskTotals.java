package io.moorage.master.lists;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskStatus;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.notice.ChangeText;
import java.time.Instant;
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
 * @param ended the numbers of the others, by status
 * @param newest the latest {@link TaskRow#updatedAt}
 */
record TaskTotals(
        Claimant holder,
        List<TaskRow> rows,
        List<TaskRow> failures,
        Map<String, Integer> active,
        Map<String, Integer> ended,
        Instant newest) {
    static TaskTotals of(FrameworkId framework, Role role, List<TaskRow> rows) {
        var failures = new ArrayList<TaskRow>();
        var active = new HashMap<String, int[]>();
        var ended = new HashMap<String, int[]>();
        var newest = Instant.MIN;
        for (var row : rows) {
            if (row.update().filter(TaskTotals::isBadNews).isPresent()) {
                failures.add(row);
            }
            (row.state().terminal() ? ended : active).computeIfAbsent(row.status(), absent -> new int[1])[0]++;
            newest = row.updatedAt().isAfter(newest) ? row.updatedAt() : newest;
        }
        return new TaskTotals(
                new Claimant(framework, role), rows, List.copyOf(failures), numbers(active), numbers(ended), newest);
    }

    private static Map<String, Integer> numbers(Map<String, int[]> counts) {
        return counts.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, count -> count.getValue()[0]));
    }

    private static boolean isBadNews(TaskStatus update) {
        return ChangeText.isFailure(update) || update.preempted();
    }
}
