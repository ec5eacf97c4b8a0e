package io.moorage.engine.sharing;

import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.machine.SupplyNote;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the planner keeps between passes. It belongs to the leader's loop and ends with the leadership. */
final class Memory {
    final DemandTable demands = new DemandTable();
    final Releases releases = new Releases();
    final OpenOffers openOffers = new OpenOffers();
    final Withholding withholding = new Withholding();
    final ReplacementHolds replacements = new ReplacementHolds(demands, openOffers, withholding);

    /** Since when a claimant has had blocked work while below its fair share. */
    Map<Claimant, Instant> belowSince = Map.of();
    /** Since when it has had blocked work while short of a guarantee. */
    Map<Claimant, Instant> owedSince = Map.of();

    final Map<Claimant, Instant> idleAskedAt = new HashMap<>();
    /** Until when a role starts no new hold. */
    final Map<Role, Instant> restsUntil = new HashMap<>();

    /** When a claimant last lost a task, or was last refused a hold that would have undone that. */
    final Map<Claimant, Instant> yieldedAt = new HashMap<>();

    /**
     * When the turns end of finite tasks that a hold took above their share. Preempting them for that share at once would keep
     * them from ever finishing.
     */
    final Map<TaskKey, Instant> onTurn = new HashMap<>();

    /** The notes of each plugin that rents machines. */
    final Map<FrameworkId, List<SupplyNote>> supply = new LinkedHashMap<>();

    /** The tasks that were expected to stop on request at the last pass. */
    Set<TaskKey> asked = Set.of();

    Map<DemandKey, Remedy> remedies = Map.of();

    long heldOffers;
    long backfillOffers;
    long preempted;

    void forgetExpired(Instant now) {
        idleAskedAt.values().removeIf(at -> !at.plus(Times.ASK_IDLE_EVERY).isAfter(now));
        yieldedAt.values().removeIf(at -> !at.plus(Times.YIELD_REMEMBERED).isAfter(now));
        restsUntil.values().removeIf(until -> !until.isAfter(now));
    }

    /** Restarts the delays after a step of the clock. */
    void clockStepped(Duration step, Instant now) {
        demands.restart(step, now);
        releases.clear();
        replacements.shift(step);
        onTurn.replaceAll((task, until) -> until.plus(step));
        belowSince = Map.of();
        owedSince = Map.of();
        idleAskedAt.clear();
        restsUntil.clear();
        yieldedAt.replaceAll((claimant, at) -> now);
    }
}
