package io.moorage.engine.sharing;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.scheduler.SchedulerCall.ReportDemand;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.sharing.status.DemandKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** The demand that connected frameworks have reported. */
final class DemandTable {
    private static final Comparator<Waiting> BY_SINCE = Comparator.comparing((Waiting one) -> one.demand.since());
    private static final Comparator<Waiting> IN_FRAMEWORK = Comparator.comparingLong(
                    (Waiting one) -> -(long) one.demand.priority())
            .thenComparing(BY_SINCE)
            .thenComparingLong(one -> one.number);

    private final Map<FrameworkId, Reporter> reporters = new LinkedHashMap<>();
    private final Map<TaskKey, Waiting> replacers = new HashMap<>();
    private PMap<FrameworkId, PMap<String, Demand>> published = HashTreePMap.empty();
    private long added;

    private static final class Reporter {
        final Map<String, Waiting> byId = new HashMap<>();
        final TreeSet<Waiting> ordered = new TreeSet<>(IN_FRAMEWORK);
        boolean reportsSeparately;
        Instant staleUntil = Instant.MIN;
    }

    /** @param changed receives the terminated tasks whose replacement was added, changed or withdrawn */
    void report(FrameworkId frameworkId, ReportDemand call, Instant now, Consumer<TaskKey> changed) {
        var reporter = reporters.computeIfAbsent(frameworkId, id -> new Reporter());
        reporter.reportsSeparately = call.complete() && !call.changed().isEmpty();
        reporter.staleUntil = Instant.MIN;
        var own = published.getOrDefault(frameworkId, HashTreePMap.empty());
        var ended = new LinkedHashSet<>(call.complete() ? own.keySet() : call.ended());
        call.changed().forEach(demand -> ended.remove(demand.id()));
        for (var id : ended) {
            Optional.ofNullable(reporter.byId.remove(id)).ifPresent(old -> unlist(reporter, old, changed));
            own = own.minus(id);
        }
        for (var demand : call.changed()) {
            var entry = reporter.byId.get(demand.id());
            if (entry != null) {
                unlist(reporter, entry, changed);
                boolean keepsPlace = call.complete()
                        && demand.count() >= entry.demand.count()
                        && !demand.since().isAfter(now);
                entry.update(
                        keepsPlace ? demand.withSince(Times.earlier(demand.since(), entry.demand.since())) : demand,
                        now);
            } else if (reporter.byId.size() < Demand.PER_FRAMEWORK_MAX) {
                entry = new Waiting(frameworkId, demand, added++, now);
            } else {
                continue;
            }
            list(reporter, entry, changed);
            own = own.plus(demand.id(), entry.demand);
        }
        published = published.plus(frameworkId, own);
    }

    private void list(Reporter reporter, Waiting entry, Consumer<TaskKey> changed) {
        reporter.byId.put(entry.key.id(), entry);
        reporter.ordered.add(entry);
        for (var task : replaced(entry)) {
            replacers.put(task, entry);
            changed.accept(task);
        }
    }

    private void unlist(Reporter reporter, Waiting entry, Consumer<TaskKey> changed) {
        reporter.ordered.remove(entry);
        for (var task : replaced(entry)) {
            replacers.remove(task, entry);
            changed.accept(task);
        }
    }

    private static List<TaskKey> replaced(Waiting entry) {
        return entry.demand.replaces().stream()
                .map(id -> new TaskKey(entry.key.frameworkId(), id))
                .toList();
    }

    void forget(FrameworkId frameworkId) {
        if (reporters.remove(frameworkId) != null) {
            replacers.keySet().removeIf(task -> task.frameworkId().equals(frameworkId));
            published = published.minus(frameworkId);
        }
    }

    /** Over Mesos' API, the report that follows a launch is a separate call, so the last one is too high for a moment. */
    void launched(FrameworkId frameworkId, Instant now) {
        var reporter = reporters.get(frameworkId);
        if (reporter != null && reporter.reportsSeparately) {
            reporter.staleUntil = now.plus(Times.ASK_BUSY_AFTER);
        }
    }

    Instant staleUntil(FrameworkId frameworkId) {
        var reporter = reporters.get(frameworkId);
        return reporter == null ? Instant.MIN : reporter.staleUntil;
    }

    /** Restarts every delay after a step of the clock, as a failover would. */
    void restart(Duration step, Instant now) {
        for (var reporter : new LinkedHashMap<>(reporters).entrySet()) {
            var frameworkId = reporter.getKey();
            var moved = reporter.getValue().byId.values().stream()
                    .sorted(Comparator.comparingLong(entry -> entry.number))
                    .map(entry -> entry.demand)
                    .map(demand -> demand.withSince(
                            Times.earlier(Times.later(demand.since(), Instant.EPOCH), now.plus(Duration.ofDays(365)))
                                    .plus(step)))
                    .toList();
            forget(frameworkId);
            report(frameworkId, new ReportDemand(moved, List.of(), false), now, task -> {});
        }
    }

    boolean reports(FrameworkId frameworkId) {
        return reporters.containsKey(frameworkId);
    }

    /** Returns the shapes of a claimant's first demands that are ready and not revocable. */
    List<Shape> first(Claimant claimant, Instant now) {
        return Stream.ofNullable(reporters.get(claimant.frameworkId()))
                .flatMap(reporter -> reporter.ordered.stream())
                .map(entry -> entry.demand)
                .filter(demand -> demand.role().equals(claimant.role())
                        && !demand.revocable()
                        && !demand.since().isAfter(now))
                .flatMap(demand -> demand.shapes().stream())
                .limit(io.moorage.api.allocation.Claimant.WAITING_MAX)
                .toList();
    }

    Optional<Waiting> find(DemandKey key) {
        return Optional.ofNullable(reporters.get(key.frameworkId())).map(reporter -> reporter.byId.get(key.id()));
    }

    Optional<Waiting> replacing(TaskKey task) {
        return Optional.ofNullable(replacers.get(task));
    }

    int size() {
        return reporters.values().stream()
                .mapToInt(reporter -> reporter.byId.size())
                .sum();
    }

    PMap<FrameworkId, PMap<String, Demand>> published() {
        return published;
    }

    /** Returns each role's demands in the order in which they are served. Priorities of different frameworks are not compared. */
    Map<Role, ArrayDeque<Waiting>> lines(Predicate<Waiting> active) {
        var lines = new TreeMap<Role, ArrayDeque<Waiting>>(Role.BY_TREE);
        for (var reporter : reporters.values()) {
            var own = new HashMap<Role, ArrayDeque<Waiting>>();
            for (var entry : reporter.ordered) {
                if (active.test(entry)) {
                    own.computeIfAbsent(entry.demand.role(), role -> new ArrayDeque<>())
                            .add(entry);
                }
            }
            own.forEach((role, line) -> lines.merge(role, line, DemandTable::merge));
        }
        return lines;
    }

    private static ArrayDeque<Waiting> merge(ArrayDeque<Waiting> one, ArrayDeque<Waiting> other) {
        var merged = new ArrayDeque<Waiting>(one.size() + other.size());
        while (!one.isEmpty() && !other.isEmpty()) {
            merged.add((BY_SINCE.compare(one.getFirst(), other.getFirst()) <= 0 ? one : other).remove());
        }
        merged.addAll(one);
        merged.addAll(other);
        return merged;
    }
}
