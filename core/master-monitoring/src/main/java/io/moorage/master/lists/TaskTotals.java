package io.moorage.master.lists;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.notice.ChangeText;
import io.moorage.engine.state.LiveAgent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Some tasks, their failures, and their totals by framework and role. It is not changed once it is shared. */
final class TaskTotals {
    final List<TaskRow> rows = new ArrayList<>();
    final List<TaskRow> failures = new ArrayList<>();
    final Map<Claimant, Allocation> allocations = new HashMap<>();

    static TaskTotals of(TaskSource source, LiveAgent agent) {
        var totals = new TaskTotals();
        source.on(agent).forEach(totals::add);
        agent.uses()
                .forEach(use -> totals.allocation(use.frameworkId(), use.role()).hold(agent, use.resources()));
        return totals;
    }

    void addAll(TaskTotals other) {
        rows.addAll(other.rows);
        failures.addAll(other.failures);
        other.allocations.forEach((holder, part) ->
                allocation(holder.frameworkId(), holder.role()).add(part));
    }

    void add(TaskRow row) {
        var task = row.task();
        rows.add(row);
        if (TaskRow.latest(task)
                .filter(update -> ChangeText.isFailure(update) || update.preempted())
                .isPresent()) {
            failures.add(row);
        }
        if (!task.state().terminal()) {
            allocation(task.key().frameworkId(), task.role()).tasksByStatus.merge(row.status(), 1, Integer::sum);
        }
    }

    private Allocation allocation(FrameworkId framework, Role role) {
        return allocations.computeIfAbsent(new Claimant(framework, role), key -> new Allocation());
    }
}
