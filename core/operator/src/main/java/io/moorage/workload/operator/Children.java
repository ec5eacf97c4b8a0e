package io.moorage.workload.operator;

import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.child.ChildReport;
import io.moorage.workload.child.Owner;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.state.StateTable;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** The stored children of all workloads of one operator, with their latest reports. */
final class Children {
    private final StateTable<ChildRecord> table;
    private final ChildCalls calls;
    private final Function<String, Role> roles;
    private final Consumer<String> onChange;
    private final Map<String, Set<String>> namesByOwner = new HashMap<>();
    private final Map<String, ChildWatch> watches = new TreeMap<>();

    /**
     * Loads the stored children.
     *
     * @param roles returns the role of a workload that has children
     * @param onChange gets the ID of a workload of which a child has changed
     */
    Children(StateTable<ChildRecord> table, ChildCalls calls, Function<String, Role> roles, Consumer<String> onChange) {
        this.roles = roles;
        this.table = table;
        this.calls = calls;
        this.onChange = onChange;
        for (var child : table.all().values()) {
            names(child.owner()).add(child.name());
            refresh(child);
        }
    }

    /** Returns a workload's children: those that are declared, and then those that are being removed, each in their order. */
    List<ChildRecord> of(String owner) {
        return namesByOwner.getOrDefault(owner, Set.of()).stream()
                .map(name -> table.get(name).orElseThrow())
                .sorted(Comparator.comparing((ChildRecord child) -> !child.declared())
                        .thenComparingInt(ChildRecord::order))
                .toList();
    }

    /** Returns whether a workload has children, and all are from {@link Context#apply}. */
    boolean allApplied(String owner) {
        var all = of(owner);
        return !all.isEmpty() && all.stream().allMatch(child -> child.once().isPresent());
    }

    Optional<ChildRecord> find(String name) {
        return table.get(name);
    }

    void put(ChildRecord child) {
        var old = table.get(child.name());
        table.put(child.name(), child);
        old.filter(before -> !before.owner().equals(child.owner())).ifPresent(before -> {
            unlist(before);
            onChange.accept(before.owner());
        });
        names(child.owner()).add(child.name());
        if (old.isEmpty()) {
            watch(child).expect(child.id());
        }
    }

    void remove(ChildRecord child) {
        table.remove(child.name());
        unlist(child);
        watch(child).forget(child.id());
        onChange.accept(child.owner());
    }

    /** Treats a child's report as outdated until a newer one arrives. */
    void refresh(ChildRecord child) {
        watch(child).refresh(child.id());
    }

    /** Returns whether a report has arrived since this scheduler started. */
    boolean isKnown(ChildRecord child) {
        return watch(child).report(child.id()).isPresent();
    }

    boolean isFresh(ChildRecord child) {
        return watch(child).isFresh(child.id());
    }

    /** Returns the latest report of a child that exists and still has its owner, and that owner's role. */
    Optional<ChildReport> report(ChildRecord child) {
        var role = ownersRole(child);
        return watch(child)
                .report(child.id())
                .filter(report -> report.owner().equals(Optional.of(child.owner()))
                        && (child.once().isPresent()
                                || Owner.allowsRole(
                                        role,
                                        new Role(report.report().path("role").asText(role.value())))));
    }

    Role ownersRole(ChildRecord child) {
        return roles.apply(child.owner());
    }

    List<ChildInstance> instances(ChildRecord child) {
        return report(child).map(ChildReport::instances).orElse(List.of());
    }

    /** Returns the child of a workload in which a task runs. */
    Optional<ChildRecord> withTask(String owner, String task) {
        return of(owner).stream()
                .filter(child -> instances(child).stream()
                        .anyMatch(instance -> instance.task().value().equals(task)))
                .findFirst();
    }

    /** Returns a child as its operator sees it, in which the planned stops of the given tasks count as allowed. */
    Child view(ChildRecord child, Set<TaskId> allowed) {
        var found = report(child);
        if (found.isEmpty()) {
            return Child.absent(child.kind(), child.id(), child.definition(), child.token(), stage(child));
        }
        var report = found.get();
        boolean exists = !report.revision().isEmpty();
        boolean current = exists
                && child.phase() == ChildRecord.Phase.SUBMITTED
                && !child.revision().isEmpty();
        return new Child(
                child.kind(),
                child.id(),
                child.definition(),
                exists,
                current && isFresh(child),
                current && !child.revision().equals(report.revision()),
                Workload.State.valueOf(report.report().path("state").asText()),
                report.report().path("message").asText(),
                report.instances().stream()
                        .map(instance -> allowed.contains(instance.task()) ? asAllowed(instance) : instance)
                        .sorted(Comparator.comparing(
                                        (ChildInstance one) -> one.index().orElse(0))
                                .thenComparing(one -> one.task().value()))
                        .toList(),
                report.report().optional("status"),
                child.token(),
                stage(child),
                report.report());
    }

    private Child.Stage stage(ChildRecord child) {
        if (!child.declared()) {
            return Child.Stage.REMOVING;
        }
        return child.phase() == ChildRecord.Phase.SUBMITTED && isFresh(child)
                ? Child.Stage.SUBMITTED
                : Child.Stage.SUBMITTING;
    }

    /** Returns the child with the right to take it from another workload of this kind that shares it. */
    ChildRecord claiming(ChildRecord child) {
        return find(child.name())
                .filter(other -> child.parameters().containsKey(ChildMessage.TAKE_OVER_FROM)
                        && !other.owner().equals(child.owner())
                        && other.shared())
                .map(other -> child.withParameter(
                        ChildMessage.TAKE_OVER_FROM, calls.owner(other.owner()).source()))
                .orElse(child);
    }

    /** Sends the calls of the watches, and returns when to call it again. */
    Instant settle(Instant now) {
        return watches.values().stream()
                .map(watch -> watch.settle(now))
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    private static ChildInstance asAllowed(ChildInstance one) {
        return new ChildInstance(
                one.task(),
                one.agent(),
                one.state(),
                one.index(),
                one.host(),
                one.ports(),
                false,
                one.stop().map(stop -> new ChildInstance.Stop(stop.reason(), stop.deadline(), true)));
    }

    private Set<String> names(String owner) {
        return namesByOwner.computeIfAbsent(owner, key -> new TreeSet<>());
    }

    private void unlist(ChildRecord child) {
        names(child.owner()).remove(child.name());
        namesByOwner.remove(child.owner(), Set.<String>of());
    }

    private ChildWatch watch(ChildRecord child) {
        return watches.computeIfAbsent(
                child.kind(),
                kind -> new ChildWatch(kind, calls, id -> find(kind + ":" + id).ifPresent(this::reported)));
    }

    private void reported(ChildRecord child) {
        if (child.phase() == ChildRecord.Phase.SUBMITTED && child.revision().isEmpty() && isFresh(child)) {
            report(child).ifPresent(report -> table.put(child.name(), child.in(child.phase(), report.revision())));
        }
        onChange.accept(child.owner());
    }
}
