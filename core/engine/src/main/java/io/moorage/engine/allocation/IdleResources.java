package io.moorage.engine.allocation;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.state.LiveAgent;
import org.jspecify.annotations.Nullable;

/** The resources of one agent that can still be offered as revocable. All results are plain scalars. */
final class IdleResources {
    private final AllocationIndex index;
    private final LiveAgent agent;
    private final Resources unused;
    private final Resources reclaimed;
    private Resources taken;
    private Resources offeredOutsideQuota = Resources.NONE;
    private @Nullable Resources forAnyRole;

    IdleResources(AllocationIndex index, LiveAgent agent) {
        this.index = index;
        this.agent = agent;
        unused = agent.unused().filter(kind -> kind.disk().isEmpty());
        reclaimed = agent.reclaimed();
        taken = agent.used().revocable().scalars();
    }

    /** Returns what the claimant may be offered, before its role's limit. */
    Resources leftFor(int claimant) {
        if (agent.estimate().paused()
                || index.revocable().keptFrom(agent.id(), claimant).isPresent()) {
            return Resources.NONE;
        }
        var idle = idleFor(index.claimants().claimant(claimant).role());
        if (index.revocable().takesIdle(claimant)) {
            return idle;
        }
        return reclaimed.isEmpty()
                ? Resources.NONE
                : idle.intersect(reclaimed.minusUpTo(offeredOutsideQuota).minusUpTo(usedOutsideQuota()));
    }

    /** Subtracts an offer to the claimant. */
    void take(int claimant, Resources amounts) {
        taken = taken.plus(amounts);
        forAnyRole = null;
        if (!index.revocable().takesIdle(claimant)) {
            offeredOutsideQuota = offeredOutsideQuota.plus(amounts);
        }
    }

    private Resources idleFor(Role role) {
        if (forAnyRole != null) {
            return forAnyRole;
        }
        var idle = unused.allocatableTo(role).scalars().plus(reclaimed).minusUpTo(taken);
        forAnyRole = unused.special().isEmpty() ? idle : null;
        return idle;
    }

    private Resources usedOutsideQuota() {
        return Resources.sum(agent.uses().stream()
                .filter(use -> use.resources().anyRevocable())
                .filter(use -> !index.revocable().takesIdle(index.claimants().find(use.frameworkId(), use.role())))
                .map(use -> use.resources().revocable().scalars())
                .toList());
    }
}
