package io.moorage.pools.growth;

import io.moorage.pools.model.PoolSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What one pool can contribute to waiting work.
 *
 * @param machines how many machines count towards the maximum
 * @param staying how many count towards the minimum
 * @param costPerHour the sum of the prices of the machines
 * @param starting the machines that have not joined yet
 * @param failing the names of the types that cannot be rented now
 * @param setbacks how often in a row each type has recently failed to start, if at all
 * @param misfits the demands that a machine of this pool has not taken
 * @param boot the expected time from a request until the agent joins
 */
public record Supply(
        PoolSpec spec,
        int machines,
        int staying,
        double costPerHour,
        List<Starting> starting,
        Set<String> failing,
        Map<String, Integer> setbacks,
        Map<DemandKey, Misfit> misfits,
        Duration boot) {
    /** A machine that has not joined yet. The sequence number orders the requests of all pools. */
    public record Starting(String type, long sequence) {}

    /**
     * The type of a machine that has joined for a demand without reducing its shortage.
     *
     * @param certain whether the scheduler has had enough time
     */
    public record Misfit(String type, boolean certain) {}

    /** Returns whether a machine is leaving, or is starting with a type that has failed before. */
    boolean mayFreeBudget() {
        return machines > staying || starting.stream().anyMatch(machine -> setbacks.containsKey(machine.type()));
    }

    /** Returns the supply as it would be with only this many machines, at this cost. */
    public Supply with(int count, double cost) {
        return new Supply(spec, count, count, cost, starting, failing, setbacks, misfits, boot);
    }
}
