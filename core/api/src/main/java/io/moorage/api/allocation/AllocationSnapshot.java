package io.moorage.api.allocation;

import io.moorage.api.Experimental;
import io.moorage.api.Stable;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.Shape;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An immutable view of the cluster at one moment, and the input of an allocator. Its size grows with the cluster.
 *
 * @param number the unique number of this snapshot
 * @param agents the agents with free resources: owned ones, then rented ones in use, the fullest first, then idle rented ones
 * @param claimants all claimants ordered by number, including those that want no offers
 * @param roles the roles that operators have configured, each before its descendants
 * @param total the total resources of all agents, by name
 * @param excluded the names of resources excluded from fair-share calculations
 * @param frameworkOffersMax the maximum number of outstanding offers per framework, across all its roles
 * @param typical the sizes of the running tasks that use GPUs or other units, most frequent first and at most {@link #TYPICAL_MAX}
 */
@Stable
public record AllocationSnapshot(
        long number,
        List<OfferableAgent> agents,
        List<Claimant> claimants,
        List<RoleStanding> roles,
        SortedMap<String, Scalar> total,
        Set<String> excluded,
        int frameworkOffersMax,
        @Experimental List<Shape> typical) {
    /** The number of task sizes that a snapshot has. */
    public static final int TYPICAL_MAX = 64;

    public AllocationSnapshot {
        agents = List.copyOf(agents);
        claimants = List.copyOf(claimants);
        roles = List.copyOf(roles);
        total = Collections.unmodifiableSortedMap(new TreeMap<>(total));
        excluded = Set.copyOf(excluded);
        typical = List.copyOf(typical);
    }

    /** Creates a snapshot without typical tasks. */
    public AllocationSnapshot(
            long number,
            List<OfferableAgent> agents,
            List<Claimant> claimants,
            List<RoleStanding> roles,
            SortedMap<String, Scalar> total,
            Set<String> excluded,
            int frameworkOffersMax) {
        this(number, agents, claimants, roles, total, excluded, frameworkOffersMax, List.of());
    }
}
