package io.moorage.master.mesos.operator;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The quantities of a role and its sub-roles, as Mesos reports them: a range or a set counts as its number of items. */
final class RoleTotals {
    final SortedMap<String, Scalar> allocated = new TreeMap<>();
    final SortedMap<String, Scalar> offered = new TreeMap<>();
    final SortedMap<String, Scalar> allocatedOrOffered = new TreeMap<>();
    final SortedMap<String, Scalar> reserved = new TreeMap<>();
    /** What counts against the quota, without offers. */
    final SortedMap<String, Scalar> consumed = new TreeMap<>();

    final SortedMap<String, Scalar> consumedOrOffered = new TreeMap<>();

    private RoleTotals() {}

    /**
     * Returns the totals of the known roles, of those that have resources, and of the ancestors of both.
     *
     * @param visible hidden roles add nothing to their ancestors
     */
    static SortedMap<Role, RoleTotals> of(ClusterState state, Collection<Role> known, Predicate<Role> visible) {
        var tree = new Tree(new TreeMap<>(Role.BY_TREE), visible);
        known.forEach(tree::lineage);
        for (var agent : state.agents()) {
            for (var resource : agent.info().resources().special()) {
                resource.kind().reservation().ifPresent(owner -> {
                    var some = Resources.of(List.of(resource));
                    tree.lineage(owner.role()).forEach(totals -> totals.reserve(some));
                });
            }
            for (var use : agent.uses()) {
                if (state.live().framework(use.frameworkId()).isPresent()) {
                    tree.lineage(use.role()).forEach(totals -> totals.allocate(use.resources()));
                }
            }
        }
        for (var offer : state.live().offers().all()) {
            tree.lineage(offer.role()).forEach(totals -> totals.offer(offer.resources()));
        }
        return tree.totals();
    }

    /** Returns the quantities for GET_ROLES and metrics, where Mesos reports no ports. */
    static SortedMap<String, Scalar> withoutPorts(SortedMap<String, Scalar> quantities) {
        var rest = new TreeMap<>(quantities);
        rest.remove(Resources.PORTS);
        return rest;
    }

    private record Tree(SortedMap<Role, RoleTotals> totals, Predicate<Role> visible) {
        /** Returns the totals that include the role, and creates those that are missing. */
        List<RoleTotals> lineage(Role role) {
            var lineage = new ArrayList<RoleTotals>();
            if (totals.containsKey(role) || visible.test(role)) {
                var name = role.value();
                for (int end = name.length(); end > 0; end = name.lastIndexOf('/', end - 1)) {
                    var next = end == name.length() ? role : new Role(name.substring(0, end));
                    if (totals.containsKey(next) || visible.test(next)) {
                        lineage.add(totals.computeIfAbsent(next, any -> new RoleTotals()));
                    }
                }
            }
            return lineage;
        }
    }

    private void reserve(Resources some) {
        add(some, reserved, consumed, consumedOrOffered);
    }

    private void allocate(Resources some) {
        add(some, allocated, allocatedOrOffered);
        add(Holdings.counted(some), consumed, consumedOrOffered);
    }

    private void offer(Resources some) {
        add(some, offered, allocatedOrOffered);
        add(Holdings.counted(some), consumedOrOffered);
    }

    @SafeVarargs
    private static void add(Resources some, SortedMap<String, Scalar>... sums) {
        for (var entry : some.flattened().byName().entrySet()) {
            for (var sum : sums) {
                sum.merge(
                        entry.getKey(),
                        quantity(entry.getValue()),
                        (one, other) -> new Scalar(one.thousandths() + other.thousandths()));
            }
        }
    }

    private static Scalar quantity(Value value) {
        return switch (value) {
            case Scalar scalar -> scalar;
            case Value.Ranges ranges -> Scalar.of((double) ranges.count());
            case Value.Items items -> Scalar.of(items.items().size());
            case Value.Text text -> Scalar.of(1);
        };
    }
}
