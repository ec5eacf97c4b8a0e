package io.moorage.engine.sharing.status;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskKey;
import io.moorage.api.demand.Demand;
import io.moorage.api.machine.SupplyNote;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * What frameworks wait for, and what the leader is doing about it.
 *
 * @param demands by framework and ID; a framework that reports demand has an entry even if nothing waits
 * @param remedies the planner's latest decision for each demand that it has considered
 * @param supply what node pools are doing for each demand that needs a new machine
 * @param pinned the elastic tasks that cannot be handed over now
 */
public record SharingStatus(
        PMap<FrameworkId, PMap<String, Demand>> demands,
        Map<DemandKey, Remedy> remedies,
        List<Hold> holds,
        Counts counts,
        Map<DemandKey, SupplyNote> supply,
        Map<DemandKey, NextStep> preemptionsDue,
        Set<TaskKey> pinned) {
    public static final SharingStatus EMPTY =
            new SharingStatus(HashTreePMap.empty(), Map.of(), List.of(), new Counts(0, 0, 0, 0), Map.of());

    /** Creates a status in which no preemption is due. */
    public SharingStatus(
            PMap<FrameworkId, PMap<String, Demand>> demands,
            Map<DemandKey, Remedy> remedies,
            List<Hold> holds,
            Counts counts,
            Map<DemandKey, SupplyNote> supply) {
        this(demands, remedies, holds, counts, supply, Map.of(), Set.of());
    }

    /** Totals since this master became the leader. */
    public record Counts(long heldOffers, long backfillOffers, long tasksAskedToRelease, long tasksPreempted) {}
}
