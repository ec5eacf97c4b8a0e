package io.moorage.simulation;

import io.moorage.api.Quota;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.Value.Scalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An operator who sets quotas, weights and priorities.
 *
 * @param roles the roles that get quotas and weights, each parent before its children
 */
record RoleOperator(SimCluster cluster, List<Role> roles) {
    /** The role of the framework 'steady'. */
    static final Role SHOP = new Role("web/shop");

    /** Takes all that is left, and may lose it. */
    static final Role LOW = new Role("low");

    void makeLowPreemptible() {
        cluster.master().setPriorities(Map.of(LOW, Optional.of(new RolePriority(-5, true))));
    }

    void removeQuotas() {
        roles.reversed().forEach(role -> cluster.master().setQuotas(Map.of(role, Quota.NONE)));
    }

    /** Guarantees 'steady' more than it has in a full cluster. Random quotas alone rarely lead to preemption. */
    void provokePreemption() {
        int tasks = (int) cluster.running("steady") + 1 + cluster.world().below(3);
        var quota = new Quota(new TreeMap<>(Map.of(Resources.CPUS, new Scalar(500L * tasks))), new TreeMap<>());
        var quotas = new TreeMap<Role, Quota>(Role.BY_TREE);
        quotas.put(SimCluster.OWNER, quota);
        quotas.put(SHOP, quota);
        cluster.master().setQuotas(quotas);
        cluster.want("steady", tasks);
    }

    /** Changes a random quota or weight, and sometimes the priority of {@link #LOW}. */
    void decide() {
        var world = cluster.world();
        var role = roles.get(world.below(roles.size()));
        if (world.below(3) == 0) {
            cluster.master()
                    .setPriorities(Map.of(LOW, Optional.of(new RolePriority(-world.below(3), world.below(4) > 0))));
        }
        if (world.below(3) == 0) {
            cluster.master().setWeights(Map.of(role, 1.0 + world.below(3)));
            return;
        }
        long guarantee = 500L * world.below(4);
        var guarantees = Map.of(Resources.CPUS, new Scalar(guarantee));
        var limits = Map.of(Resources.CPUS, new Scalar(guarantee + 500L * (1 + world.below(8))));
        cluster.master().setQuotas(Map.of(role, new Quota(new TreeMap<>(guarantees), new TreeMap<>(limits))));
    }
}
