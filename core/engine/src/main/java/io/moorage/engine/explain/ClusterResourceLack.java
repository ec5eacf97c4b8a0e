package io.moorage.engine.explain;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains why a task cannot get the cluster resources that it needs, whatever the agent. */
public final class ClusterResourceLack {
    static final String NAME = "cluster-resource";

    private ClusterResourceLack() {}

    /** Returns the reason for the first resource that is lacking. Offers do not count, because they soon end. */
    public static Optional<String> of(ClusterState state, Role role, Resources wanted) {
        return state.decided().clusterResources().within(wanted).byName().keySet().stream()
                .flatMap(name -> inUse(state, name, wanted.thousandths(name))
                        .or(() -> quota(state, role, name, wanted.thousandths(name)))
                        .stream())
                .findFirst();
    }

    private static Optional<String> inUse(ClusterState state, String name, long wanted) {
        var declared = state.decided().clusterResources();
        long total = declared.total().thousandths(name);
        long used = declared.inUse().thousandths(name);
        if (used + wanted <= total) {
            return Optional.empty();
        }
        var away = declared.held().keySet().stream()
                .filter(id -> declared.heldOn(id).thousandths(name) > 0
                        && state.agent(id).filter(LiveAgent::connected).isEmpty())
                .sorted(Comparator.comparing(AgentId::value))
                .limit(Explainer.EXAMPLES_MAX)
                .map(id -> "; disconnected agent '%s' holds %s until it returns or an operator marks it gone"
                        .formatted(id.value(), new Scalar(declared.heldOn(id).thousandths(name))))
                .collect(Collectors.joining());
        return Optional.of("cluster resource '%s' has %s of %s in use, and the task needs %s%s"
                .formatted(name, new Scalar(used), new Scalar(total), new Scalar(wanted), away));
    }

    private static Optional<String> quota(ClusterState state, Role role, String name, long wanted) {
        var roles = state.decided().roles().values().stream()
                .filter(one ->
                        one.quota().limits().containsKey(name) || one.quota().guarantee(name) > 0)
                .sorted(Comparator.comparing(DecidedRole::role, Role.BY_TREE))
                .toList();
        if (roles.isEmpty()) {
            return Optional.empty();
        }
        var holdings = Holdings.of(state);
        var declared = state.decided().clusterResources();
        long free = declared.total().minusUpTo(declared.inUse()).thousandths(name);
        var guaranteed = new ArrayList<Role>();
        for (var one : roles) {
            long used = holdings.usedWithin(one.role()).thousandths(name);
            if (role.within(one.role()) && used + wanted > one.quota().limit(name)) {
                return Optional.of("role '%s' is limited to %s of cluster resource '%s' and is using %s"
                        .formatted(one.role().value(), new Scalar(one.quota().limit(name)), name, new Scalar(used)));
            }
            if (!role.within(one.role())
                    && one.quota().guarantee(name) > used
                    && guaranteed.stream().noneMatch(one.role()::within)) {
                guaranteed.add(one.role());
                free -= one.quota().guarantee(name) - used;
            }
        }
        return free >= wanted
                ? Optional.empty()
                : Optional.of("the rest of cluster resource '%s' is kept for other roles' guarantees".formatted(name));
    }
}
