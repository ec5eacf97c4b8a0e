package io.moorage.engine.sharing;

import io.moorage.api.Role;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.sharing.status.Remedy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Who else wants resources during one pass. */
final class Competition {
    private static final Set<Remedy.Kind> HOPELESS =
            Set.of(Remedy.Kind.TOO_LARGE, Remedy.Kind.OVER_QUOTA, Remedy.Kind.BLOCKED);

    private final ClusterSnapshot cluster;
    private final Set<Role> waiting = new HashSet<>();
    /** Claimants that want offers but report no demand, so the planner cannot serve them. */
    private final List<Claimant> withoutDemand = new ArrayList<>();

    Competition(ClusterSnapshot cluster, PlannerState state, Map<Role, ArrayDeque<Waiting>> lines) {
        this.cluster = cluster;
        lines.forEach((role, line) -> {
            if (line.stream()
                    .map(one -> state.remedies.get(one.key))
                    .anyMatch(last -> last == null || !HOPELESS.contains(last.kind()))) {
                waiting.add(role);
            }
        });
        for (var framework : cluster.view.live().frameworks().values()) {
            if (!state.demands.reports(framework.id())) {
                framework.info().roles().stream()
                        .map(role -> new Claimant(framework.id(), role))
                        .filter(claimant -> DirectOffers.wantsOffers(cluster.view, claimant))
                        .forEach(withoutDemand::add);
            }
        }
    }

    boolean otherRoleWaits(Role role) {
        return waiting.size() > (waiting.contains(role) ? 1 : 0);
    }

    /** Returns whether the allocator has nobody else to choose. */
    boolean isAlone(Role role) {
        return !otherRoleWaits(role) && withoutDemand.isEmpty();
    }

    List<Role> rolesWithoutDemand() {
        return withoutDemand.stream().map(Claimant::role).toList();
    }

    boolean poorerWithoutDemand(Claimant claimant) {
        return withoutDemand.stream()
                .anyMatch(other ->
                        cluster.shares().used(other) <= cluster.shares().used(claimant));
    }
}
