package io.moorage.master.lists;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.AgentId;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.taskindex.AgentTasks;
import io.moorage.workload.list.ListQuery;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All tasks of one moment, with totals by framework and role. Thread-safe. */
final class TaskSnapshot {
    private static final Duration LIFETIME_PER_TASK = Duration.ofSeconds(2).dividedBy(100_000);

    /** A reload visits only the agents that have changed, so even the largest snapshot is cheap to renew. */
    private static final Duration LIFETIME_MAX = Duration.ofSeconds(2);

    private final TaskSource source;
    private final List<TaskTotals> parts = new ArrayList<>();
    private final Map<AgentId, List<TaskTotals>> byAgent = new HashMap<>();

    /** Only some pages need them. */
    private @Nullable Map<Claimant, Allocation> allocations;

    /** Reads only the agents that have changed since the previous snapshot. */
    TaskSnapshot(TaskSource source, Optional<TaskSnapshot> previous) {
        this.source = source;
        var unchanged =
                previous.map(earlier -> source.unchangedSince(earlier.source)).orElse(agent -> false);
        for (var agent : source.state().agents()) {
            var totals = previous.filter(earlier -> unchanged.test(agent))
                    .map(earlier -> earlier.byAgent.get(agent.id()))
                    .orElseGet(() -> read(source, agent));
            byAgent.put(agent.id(), totals);
            parts.addAll(totals);
        }
        source.removed()
                .collect(Collectors.groupingBy(row -> new Claimant(row.key().frameworkId(), row.role())))
                .forEach((holder, rows) -> parts.add(TaskTotals.of(holder.frameworkId(), holder.role(), rows)));
    }

    private static List<TaskTotals> read(TaskSource source, LiveAgent agent) {
        return AgentTasks.of(agent).groups().stream()
                .map(group -> TaskTotals.of(group.frameworkId(), group.role(), source.rows(agent, group)))
                .toList();
    }

    Duration lifetime() {
        var lifetime = LIFETIME_PER_TASK.multipliedBy(
                parts.stream().mapToLong(part -> part.rows().size()).sum());
        return lifetime.compareTo(LIFETIME_MAX) < 0 ? lifetime : LIFETIME_MAX;
    }

    /** Returns false if some agents had not reported their tasks since the election. */
    boolean complete() {
        return source.state().unknownAgents().isEmpty();
    }

    /** Returns a page. The one that the console opens first, which has the newest of all tasks, visits only a few agents. */
    ObjectNode page(Viewer viewer, ListQuery<TaskRow> query) {
        if (!query.selectsAllIn(TaskRow.NEWEST_FIRST)) {
            return query.page(rows(viewer), TaskRow::toJson);
        }
        var visible = visible(viewer).toList();
        // Every part has a row as new as its newest, so the parts that are older than enough others have none on the
        // page.
        var oldest = visible.stream()
                .map(TaskTotals::newest)
                .sorted(Comparator.reverseOrder())
                .skip(query.end())
                .findFirst()
                .orElse(Instant.MIN);
        var candidates =
                visible.stream().filter(part -> !part.newest().isBefore(oldest)).toList();
        var page = query.page(rows(candidates), TaskRow::toJson);
        var counts = new HashMap<String, Integer>();
        visible.stream()
                .flatMap(part -> Stream.of(part.active(), part.ended()))
                .forEach(some -> some.forEach((status, count) -> counts.merge(status, count, Integer::sum)));
        counts.forEach(page.putObject("counts")::put);
        return page.put("total", counts.values().stream().reduce(0, Integer::sum));
    }

    List<TaskRow> rows(Viewer viewer) {
        return rows(visible(viewer).toList());
    }

    private static List<TaskRow> rows(List<TaskTotals> some) {
        var rows = new ArrayList<TaskRow>(
                some.stream().mapToInt(part -> part.rows().size()).sum());
        some.forEach(part -> rows.addAll(part.rows()));
        return rows;
    }

    /** Returns the tasks whose latest update is bad news, the newest first. */
    Stream<TaskRow> failures(Viewer viewer) {
        return visible(viewer)
                .flatMap(part -> part.failures().stream())
                .sorted(Comparator.comparing(
                                (TaskRow row) -> row.update().orElseThrow().timestamp())
                        .reversed());
    }

    private Stream<TaskTotals> visible(Viewer viewer) {
        return parts.stream()
                .filter(part -> viewer.seesTasks(
                        part.holder().frameworkId(), part.holder().role()));
    }

    private synchronized Map<Claimant, Allocation> allocations() {
        if (allocations == null) {
            var sums = new HashMap<Claimant, Allocation>();
            Function<Claimant, Allocation> of = holder -> sums.computeIfAbsent(holder, absent -> new Allocation());
            for (var part : parts) {
                part.active()
                        .forEach((status, count) ->
                                of.apply(part.holder()).tasksByStatus.merge(status, count, Integer::sum));
            }
            for (var agent : source.state().agents()) {
                for (var use : AgentTasks.uses(agent)) {
                    of.apply(new Claimant(use.frameworkId(), use.role())).hold(agent, use.resources());
                }
            }
            allocations = sums;
        }
        return allocations;
    }

    void forEachAllocation(Viewer viewer, BiConsumer<Claimant, Allocation> action) {
        allocations().forEach((holder, allocation) -> {
            if (viewer.seesTasks(holder.frameworkId(), holder.role())) {
                action.accept(holder, allocation);
            }
        });
    }
}
