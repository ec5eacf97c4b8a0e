package io.moorage.engine;

import io.moorage.api.FaultDomain;
import io.moorage.api.MinAllocatable;
import java.util.Optional;
import java.util.Set;

/**
 * Who is offered what, as operators say it.
 *
 * @param filterGpuResources whether agents with GPUs are offered only to frameworks that use GPUs
 * @param domain where the masters are
 * @param offersMax how many unanswered offers one framework may hold
 * @param minAllocatable what is worth an offer, unless a framework says otherwise
 * @param fairShareExcluded resources that count in nobody's share
 * @param sorters whose turn it is
 */
public record AllocationConfig(
        boolean filterGpuResources,
        Optional<FaultDomain> domain,
        int offersMax,
        MinAllocatable minAllocatable,
        Set<String> fairShareExcluded,
        Sorters sorters) {
    public static final int OFFERS_UNBOUNDED = Integer.MAX_VALUE;
    public static final AllocationConfig DEFAULT = new AllocationConfig(true, Optional.empty());

    public AllocationConfig {
        fairShareExcluded = Set.copyOf(fairShareExcluded);
        if (offersMax < 1) {
            throw new IllegalArgumentException(
                    "The offer limit per framework must be at least 1; got %d.".formatted(offersMax));
        }
    }

    public AllocationConfig(boolean filterGpuResources, Optional<FaultDomain> domain) {
        this(filterGpuResources, domain, OFFERS_UNBOUNDED, MinAllocatable.DEFAULT, Set.of(), Sorters.DRF);
    }

    public AllocationConfig withOffersMax(int other) {
        return new AllocationConfig(filterGpuResources, domain, other, minAllocatable, fairShareExcluded, sorters);
    }

    public AllocationConfig with(MinAllocatable other) {
        return new AllocationConfig(filterGpuResources, domain, offersMax, other, fairShareExcluded, sorters);
    }

    public AllocationConfig withFairShareExcluded(Set<String> others) {
        return new AllocationConfig(filterGpuResources, domain, offersMax, minAllocatable, others, sorters);
    }

    public AllocationConfig with(Sorters others) {
        return new AllocationConfig(filterGpuResources, domain, offersMax, minAllocatable, fairShareExcluded, others);
    }
}
