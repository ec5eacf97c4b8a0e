package io.moorage.pools.growth;

import io.moorage.api.machine.SupplyNote;
import io.moorage.pools.model.PoolSpec;
import io.moorage.pools.model.PoolType;
import java.util.List;
import java.util.Set;

/**
 * The machines to rent now.
 *
 * @param gangRegions the regions in which a gang waits for machines that are starting
 * @param limitedPools the pools whose maximum or budget leaves work waiting
 */
public record Plan(List<Order> orders, List<SupplyNote> notes, Set<String> gangRegions, Set<String> limitedPools) {
    /** One machine, with the demands that are expected to use it. */
    public record Order(PoolSpec pool, PoolType type, Set<DemandKey> demands) {}
}
