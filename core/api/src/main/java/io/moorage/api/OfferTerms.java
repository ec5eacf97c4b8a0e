package io.moorage.api;

import java.util.Optional;

/**
 * A framework's requirements for the offers made to one of its roles.
 *
 * @param constraints the agents to offer
 * @param slice the offer size, or empty for all free resources of an agent
 * @param minAllocatable the minimum offer size, or empty for the master's configured minimum
 * @param holding whether the same resources may be offered to other frameworks concurrently
 * @param revocable the revocable resources to offer in addition, or empty to follow the capability REVOCABLE_RESOURCES
 */
@Experimental
public record OfferTerms(
        OfferConstraints constraints,
        Optional<OfferSlice> slice,
        Optional<MinAllocatable> minAllocatable,
        Holding holding,
        Optional<Revocable> revocable) {
    public static final OfferTerms NONE = new OfferTerms(
            OfferConstraints.NONE, Optional.empty(), Optional.empty(), Holding.EXCLUSIVE, Optional.empty());

    /** The policy for offering resources that are already in an outstanding offer. */
    public enum Holding {
        /** The resources are offered to no other framework. */
        EXCLUSIVE,
        /**
         * The resources may also be offered to other optimistic frameworks, each in a different role under the same
         * quotas. The first to accept gets the resources, and the other offers are rescinded. Ignored if a slice is
         * set.
         */
        OPTIMISTIC
    }

    /** The revocable resources that a role receives. */
    public enum Revocable {
        /** What regular tasks requested but do not use. As in Mesos, it does not count towards quota. */
        RECLAIMED,
        /** Reclaimed and free resources. They count towards the role's limit. */
        IDLE,
        /** As {@link #IDLE}, while only revocable tasks wait. The master preempts no task for such a framework. */
        IDLE_ONLY
    }

    public OfferTerms {
        // What was written before there were terms leaves them out, and a codec then gives null.
        constraints = constraints == null ? OfferConstraints.NONE : constraints;
        slice = slice == null ? Optional.empty() : slice;
        minAllocatable = minAllocatable == null ? Optional.empty() : minAllocatable;
        holding = holding == null ? Holding.EXCLUSIVE : holding;
        revocable = revocable == null ? Optional.empty() : revocable;
    }

    public OfferTerms with(OfferConstraints others) {
        return new OfferTerms(others, slice, minAllocatable, holding, revocable);
    }

    public OfferTerms with(OfferSlice other) {
        return new OfferTerms(constraints, Optional.of(other), minAllocatable, holding, revocable);
    }

    public OfferTerms with(MinAllocatable other) {
        return new OfferTerms(constraints, slice, Optional.of(other), holding, revocable);
    }

    public OfferTerms with(Holding other) {
        return new OfferTerms(constraints, slice, minAllocatable, other, revocable);
    }

    /** Returns a copy that asks for the given revocable resources. */
    public OfferTerms with(Revocable other) {
        return new OfferTerms(constraints, slice, minAllocatable, holding, Optional.of(other));
    }

    /** Returns whether the role takes free resources as revocable ones, which count towards its limit. */
    public boolean takesIdle() {
        return revocable.filter(kind -> kind != Revocable.RECLAIMED).isPresent();
    }

    /** Returns whether offered resources may be offered to other frameworks concurrently. */
    public boolean optimistic() {
        return holding == Holding.OPTIMISTIC && slice.isEmpty();
    }
}
