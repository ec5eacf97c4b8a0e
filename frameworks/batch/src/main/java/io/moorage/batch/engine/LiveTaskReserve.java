package io.moorage.batch.engine;

import io.moorage.api.Role;
import io.moorage.api.tenancy.SharedLimit;
import java.util.HashMap;
import java.util.Map;

/** The tasks that small tenants may still start while the limit on live tasks is reached. It serves one turn. */
final class LiveTaskReserve {
    private final SharedLimit limit;
    private final BatchState state;
    private final boolean inUse;
    private final Map<String, Integer> liveByTenant = new HashMap<>();

    LiveTaskReserve(BatchState state) {
        this.state = state;
        limit = new SharedLimit(state.liveMax(), "live tasks");
        inUse = state.liveCount() >= state.liveMax();
        if (inUse) {
            liveByTenant.putAll(state.liveByTenant());
        }
    }

    /** Returns whether any further task may start. A turn that began below the limit stops there. */
    boolean hasRoom() {
        return inUse ? limit.admits(state.liveCount(), 1, () -> 0) : state.liveCount() < state.liveMax();
    }

    boolean admits(Role role) {
        return limit.admits(state.liveCount(), 1, () -> liveByTenant.getOrDefault(SharedLimit.team(role), 0));
    }

    /** Returns how many of the wanted tasks may start, and counts them. */
    int take(Role role, int wanted) {
        if (!inUse) {
            return wanted;
        }
        int taken = 0;
        for (; taken < wanted && admits(role); taken++) {
            liveByTenant.merge(SharedLimit.team(role), 1, Integer::sum);
        }
        return taken;
    }
}
