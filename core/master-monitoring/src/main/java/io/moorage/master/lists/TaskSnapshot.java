package io.moorage.master.lists;

import io.moorage.api.AgentId;
import io.moorage.engine.change.Claimant;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** All tasks of one moment, with totals by framework and role. It is not changed once it is shared. */
final class TaskSnapshot {
    private static final Duration LIFETIME_PER_TASK = Duration.ofSeconds(2).dividedBy(100_000);

    private final TaskSource source;
    private final TaskTotals all = new TaskTotals();
    private final Map<AgentId, TaskTotals> byAgent = new HashMap<>();

    /** Reads only the agents that have changed since the previous snapshot. */
    TaskSnapshot(TaskSource source, Optional<TaskSnapshot> previous) {
        this.source = source;
        var unchanged =
                previous.map(earlier -> source.unchangedSince(earlier.source)).orElse(agent -> false);
        for (var agent : source.state().agents()) {
            var totals = previous.filter(earlier -> unchanged.test(agent))
                    .map(earlier -> earlier.byAgent.get(agent.id()))
                    .orElseGet(() -> TaskTotals.of(source, agent));
            byAgent.put(agent.id(), totals);
            all.addAll(totals);
        }
        source.removed().forEach(all::add);
        all.failures.sort(Comparator.comparing((TaskRow row) -> Objects.requireNonNull(row.updatedAt()))
                .reversed());
    }

    Duration lifetime() {
        return LIFETIME_PER_TASK.multipliedBy(all.rows.size());
    }

    /** Returns false if some agents had not reported their tasks since the election. */
    boolean complete() {
        return source.state().unknownAgents().isEmpty();
    }

    List<TaskRow> rows(Viewer viewer) {
        return viewer.seesAll()
                ? all.rows
                : all.rows.stream().filter(row -> row.visibleTo(viewer)).toList();
    }

    /** Returns the tasks whose latest update is bad news, the newest first. */
    Stream<TaskRow> failures(Viewer viewer) {
        return all.failures.stream().filter(row -> row.visibleTo(viewer));
    }

    void forEachAllocation(Viewer viewer, BiConsumer<Claimant, Allocation> action) {
        all.allocations.forEach((holder, allocation) -> {
            if (viewer.seesTasks(holder.frameworkId(), holder.role())) {
                action.accept(holder, allocation);
            }
        });
    }
}
