package io.moorage.batch.engine;

import io.moorage.api.Role;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.batch.model.JobLimits;
import java.util.HashMap;
import java.util.Map;

/** The tasks that small tenants may still start while the limit on live tasks is reached. It serves one turn. */
final class LiveTaskReserve {
    private static final SharedLimit LIMIT = new SharedLimit(JobLimits.LIVE_MAX, "live tasks");

    private final BatchState state;
    private final boolean inUse;
    private final Map<String, Integer> liveByTenant = new HashMap<>();

    LiveTaskReserve(BatchState state) {
        this.state = state;
        inUse = state.liveCount() >= JobLimits.LIVE_MAX;
        if (inUse) {
            liveByTenant.putAll(state.liveByTenant());
        }
    }

    /** Returns whether any further task may start. A turn that began below the limit stops there. */
    boolean hasRoom() {
        return inUse ? LIMIT.admits(state.liveCount(), 1, () -> 0) : state.liveCount() < JobLimits.LIVE_MAX;
    }

    boolean admits(Role role) {
        return LIMIT.admits(state.liveCount(), 1, () -> liveByTenant.getOrDefault(SharedLimit.team(role), 0));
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
