package io.moorage.api.allocation;

import io.moorage.api.Experimental;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkId;
import io.moorage.api.MinAllocatable;
import io.moorage.api.OfferSlice;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.Value.Scalar;
import io.moorage.api.demand.Shape;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A framework in one of its roles: the unit to which an allocator grants resources.
 *
 * @param number the claimant's bit index in every {@link ClaimantSet} of the snapshot
 * @param wants whether the claimant wants offers; its resources count toward its role's share either way
 * @param held the resources in the claimant's tasks and outstanding offers, by name
 * @param offersMade the number of offers made to the claimant since its framework was added
 * @param offersHeld the number of those offers still outstanding
 * @param slice the requested size and maximum number of offers, or empty for whole agents
 * @param minimum the minimum offer size
 * @param capabilities the framework's capabilities; revocable and shared resources require REVOCABLE_RESOURCES and
 *     SHARED_RESOURCES respectively
 * @param waiting the shapes of the first {@link #WAITING_MAX} demands that the framework has reported for the role, in their order,
 *     without revocable ones
 */
@Stable
public record Claimant(
        int number,
        FrameworkId frameworkId,
        Role role,
        boolean wants,
        SortedMap<String, Scalar> held,
        long offersMade,
        int offersHeld,
        @Experimental Optional<OfferSlice> slice,
        @Experimental MinAllocatable minimum,
        Set<FrameworkCapability> capabilities,
        @Experimental List<Shape> waiting) {
    /** The number of demands that a snapshot has for each claimant. */
    public static final int WAITING_MAX = 8;

    public Claimant {
        held = Collections.unmodifiableSortedMap(new TreeMap<>(held));
        capabilities = Set.copyOf(capabilities);
        waiting = List.copyOf(waiting);
    }

    /** Creates a claimant that reports no demand. */
    @Experimental
    public Claimant(
            int number,
            FrameworkId frameworkId,
            Role role,
            boolean wants,
            SortedMap<String, Scalar> held,
            long offersMade,
            int offersHeld,
            Optional<OfferSlice> slice,
            MinAllocatable minimum,
            Set<FrameworkCapability> capabilities) {
        this(number, frameworkId, role, wants, held, offersMade, offersHeld, slice, minimum, capabilities, List.of());
    }

    /** Returns the part of the given resources that this claimant's role and capabilities allow it to receive. */
    public Resources usable(Resources some) {
        return some.allocatableTo(role).knownTo(capabilities);
    }
}
