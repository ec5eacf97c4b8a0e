package io.moorage.master.lists;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.engine.change.Claimant;
import io.moorage.master.changes.ChangeText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** All tasks of one moment, with totals by framework and role. It is not changed once it is shared. */
final class TaskSnapshot {
    private static final Duration LIFETIME_PER_TASK = Duration.ofSeconds(2).dividedBy(100_000);

    private final List<TaskRow> rows = new ArrayList<>();
    private final List<TaskRow> failures = new ArrayList<>();
    private final Map<Claimant, Allocation> allocations = new HashMap<>();
    private final boolean complete;

    TaskSnapshot(TaskSource source) {
        complete = source.state().unknownAgents().isEmpty();
        source.forEach(this::add);
        for (var agent : source.state().agents()) {
            for (var executor : agent.executors().values()) {
                allocation(executor.frameworkId(), executor.role())
                        .resources
                        .add(executor.info().resources().exclusive());
            }
        }
        failures.sort(Comparator.comparing((TaskRow row) -> Objects.requireNonNull(row.updatedAt()))
                .reversed());
    }

    private void add(TaskRow row) {
        var task = row.task();
        rows.add(row);
        if (TaskRow.latest(task)
                .filter(update -> ChangeText.isFailure(update) || update.preempted())
                .isPresent()) {
            failures.add(row);
        }
        if (!task.state().terminal()) {
            var allocation = allocation(task.key().frameworkId(), task.role());
            allocation.tasksByStatus.merge(row.status(), 1, Integer::sum);
            if (task.state() != TaskState.TASK_UNREACHABLE) {
                allocation.resources.add(task.info().resources().exclusive());
            }
        }
    }

    private Allocation allocation(FrameworkId framework, Role role) {
        return allocations.computeIfAbsent(new Claimant(framework, role), key -> new Allocation());
    }

    Duration lifetime() {
        return LIFETIME_PER_TASK.multipliedBy(rows.size());
    }

    /** Returns false if some agents had not reported their tasks since the election. */
    boolean complete() {
        return complete;
    }

    List<TaskRow> rows(Viewer viewer) {
        return viewer.seesAll()
                ? rows
                : rows.stream().filter(row -> row.visibleTo(viewer)).toList();
    }

    /** Returns the tasks whose latest update is bad news, the newest first. */
    Stream<TaskRow> failures(Viewer viewer) {
        return failures.stream().filter(row -> row.visibleTo(viewer));
    }

    void forEachAllocation(Viewer viewer, BiConsumer<Claimant, Allocation> action) {
        allocations.forEach((holder, allocation) -> {
            if (viewer.seesTasks(holder.frameworkId(), holder.role())) {
                action.accept(holder, allocation);
            }
        });
    }
}
