package io.moorage.engine.sharing;

import io.moorage.api.Role;
import io.moorage.engine.change.Claimant;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** The start or end of each delay that belongs to a claimant or role. A pass changes a copy, which its {@link Plan} hands back. */
final class ClaimantDelays {
    /** Since when a claimant has had blocked work while below its fair share. */
    final Map<Claimant, Instant> belowSince = new HashMap<>();

    /** Since when it has had blocked work while short of a guarantee. */
    final Map<Claimant, Instant> owedSince = new HashMap<>();

    final Map<Claimant, Instant> idleAskedAt = new HashMap<>();

    /** Until when a role starts no new hold. */
    final Map<Role, Instant> restsUntil = new HashMap<>();

    /** When a claimant last lost a task, or was last refused a hold that would have undone that. */
    final Map<Claimant, Instant> yieldedAt = new HashMap<>();

    /** Returns the delays with which a pass starts. It leaves out the first two, which last only while a pass renews them. */
    ClaimantDelays next(Instant now) {
        var next = new ClaimantDelays();
        next.idleAskedAt.putAll(idleAskedAt);
        next.restsUntil.putAll(restsUntil);
        next.yieldedAt.putAll(yieldedAt);
        next.idleAskedAt.values().removeIf(at -> !at.plus(Times.ASK_IDLE_EVERY).isAfter(now));
        next.yieldedAt.values().removeIf(at -> !at.plus(Times.YIELD_REMEMBERED).isAfter(now));
        next.restsUntil.values().removeIf(until -> !until.isAfter(now));
        return next;
    }

    /** Returns the delays after a step of the clock. */
    ClaimantDelays restarted(Instant now) {
        var next = new ClaimantDelays();
        yieldedAt.keySet().forEach(claimant -> next.yieldedAt.put(claimant, now));
        return next;
    }
}
