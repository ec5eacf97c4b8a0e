package io.moorage.engine.sharing;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.Demand;
import io.moorage.engine.state.ClusterResources;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The cluster resources that one pass can still plan with. No agent is held, cleared or rented for work that lacks them. */
final class ClusterResourceBudget {
    private final ClusterState state;
    private final ClusterResources declared;
    private final Map<Role, Resources> planned = new HashMap<>();
    private @Nullable Holdings holdings;

    ClusterResourceBudget(ClusterState state) {
        this.state = state;
        declared = state.decided().clusterResources();
    }

    /** Takes the resources for up to the wanted number of tasks, or for the gang, and returns for how many they suffice. */
    int take(Demand demand, int wanted) {
        if (!declared.anyDeclared()) {
            return wanted;
        }
        var unit = new TreeMap<String, Long>();
        for (var shape : demand.shapes()) {
            var each = declared.within(shape.resources());
            long tasks = demand.together() ? shape.count() : 1;
            each.byName().keySet().forEach(name -> unit.merge(name, each.thousandths(name) * tasks, Long::sum));
        }
        long units = wanted;
        for (var need : unit.entrySet()) {
            units = Math.min(units, left(demand.role(), need.getKey()) / Math.max(1, need.getValue()));
        }
        for (var need : unit.entrySet()) {
            add(demand.role(), Resources.NONE.with(need.getKey(), new Scalar(need.getValue() * units)));
        }
        return (int) units;
    }

    void add(Role role, Resources resources) {
        planned.merge(role, declared.within(resources), Resources::plus);
    }

    private long left(Role role, String name) {
        long left =
                declared.total().thousandths(name) - declared.inUse().thousandths(name) - planned(name, other -> true);
        for (var above : state.decided().roles().values()) {
            if (role.within(above.role()) && above.quota().limits().containsKey(name)) {
                long used = holdings().usedWithin(above.role()).thousandths(name)
                        + planned(name, other -> other.within(above.role()));
                left = Math.min(left, above.quota().limit(name) - used);
            }
        }
        return Math.max(0, left);
    }

    private long planned(String name, Predicate<Role> roles) {
        return planned.entrySet().stream()
                .filter(entry -> roles.test(entry.getKey()))
                .mapToLong(entry -> entry.getValue().thousandths(name))
                .sum();
    }

    private Holdings holdings() {
        if (holdings == null) {
            holdings = Holdings.of(state);
        }
        return holdings;
    }
}
