package io.moorage.engine.state;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.change.DurableChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The resources that belong to no agent, such as license seats. Their use is stored with the launch that causes it, so it
 * is known to a new leader and while an agent is unreachable.
 *
 * @param totals by name; a total may be 0
 * @param held what the tasks and executors on each agent hold of them
 * @param brought the custom resources that are known besides: by agent ID those that an agent has gained since its
 *     admission, and by framework ID those of node pools
 */
public record ClusterResources(
        SortedMap<String, Scalar> totals, PMap<AgentId, Resources> held, PMap<String, List<String>> brought) {
    public static final ClusterResources NONE =
            new ClusterResources(Collections.emptySortedMap(), HashTreePMap.empty(), HashTreePMap.empty());

    public boolean anyDeclared() {
        return !totals.isEmpty();
    }

    public Resources total() {
        return Resources.of(totals);
    }

    public Resources inUse() {
        return Resources.sum(held.values());
    }

    public Resources heldOn(AgentId id) {
        return held.getOrDefault(id, Resources.NONE);
    }

    /** Returns the amounts of cluster resources in a bundle. */
    public Resources within(Resources some) {
        if (totals.isEmpty()) {
            return Resources.NONE;
        }
        var amounts = new TreeMap<>(some.scalars().byName());
        amounts.keySet().retainAll(totals.keySet());
        return amounts.isEmpty() ? Resources.NONE : new Resources(amounts);
    }

    /** Returns the part of a bundle that belongs to an agent. */
    public Resources without(Resources some) {
        return totals.isEmpty() || some.stream().noneMatch(one -> totals.containsKey(one.name()))
                ? some
                : Resources.of(some.stream()
                        .filter(one -> !totals.containsKey(one.name()))
                        .toList());
    }

    /** Returns the sorted names of the resources in a bundle that are not built in. */
    public static Stream<String> customNames(Resources some) {
        return some.flattened().byName().keySet().stream().filter(name -> !Resources.BUILT_IN.contains(name));
    }

    /** Returns the changes that restore this state. */
    public List<DurableChange> changes() {
        var changes = new ArrayList<DurableChange>();
        totals.forEach((name, total) -> changes.add(new DurableChange.ClusterResourceSet(name, Optional.of(total))));
        held.forEach((id, amounts) -> changes.add(new DurableChange.ClusterResourcesHeld(id, amounts)));
        brought.forEach((source, names) -> changes.add(new DurableChange.ResourceNamesReported(source, names)));
        return changes;
    }

    ClusterResources with(DurableChange.ClusterResourceSet change) {
        var changed = new TreeMap<>(totals);
        change.total().ifPresentOrElse(total -> changed.put(change.name(), total), () -> changed.remove(change.name()));
        return new ClusterResources(Collections.unmodifiableSortedMap(changed), held, brought);
    }

    ClusterResources withHeld(AgentId id, Resources amounts) {
        return new ClusterResources(totals, amounts.isEmpty() ? held.minus(id) : held.plus(id, amounts), brought);
    }

    ClusterResources withBrought(String source, List<String> names) {
        return new ClusterResources(
                totals, held, names.isEmpty() ? brought.minus(source) : brought.plus(source, names));
    }
}
