package io.moorage.pools.growth;

import io.moorage.pools.model.PoolSpec;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * What one pool can contribute to waiting work.
 *
 * @param machines how many machines count towards the maximum
 * @param staying how many count towards the minimum
 * @param costPerHour the sum of the prices of the machines
 * @param starting the machines that have not joined yet
 * @param failing the names of the types that cannot be rented now
 * @param boot the expected time from a request until the agent joins
 */
public record Supply(
        PoolSpec spec,
        int machines,
        int staying,
        double costPerHour,
        List<Starting> starting,
        Set<String> failing,
        Duration boot) {
    /** A machine that has not joined yet. The sequence number orders the requests of all pools. */
    public record Starting(String type, long sequence) {}
}
