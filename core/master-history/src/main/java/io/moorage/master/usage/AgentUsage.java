package io.moorage.master.usage;

import java.util.Objects;

/**
 * The capacity of agents and the usage of their tasks, in resource-seconds.
 *
 * @param reclaimed what regular tasks requested and were predicted not to use
 * @param reclaimedInUse the part of {@code reclaimed} that revocable work on the same agent held
 */
public record AgentUsage(Quantities capacity, Usage usage, Quantities reclaimed, Quantities reclaimedInUse) {
    public static final AgentUsage NONE = new AgentUsage(Quantities.NONE, Usage.NONE);

    public AgentUsage {
        // Release 0.2 did not store them.
        reclaimed = Objects.requireNonNullElse(reclaimed, Quantities.NONE);
        reclaimedInUse = Objects.requireNonNullElse(reclaimedInUse, Quantities.NONE);
    }

    /** Creates the usage of agents that reclaimed nothing. */
    public AgentUsage(Quantities capacity, Usage usage) {
        this(capacity, usage, Quantities.NONE, Quantities.NONE);
    }

    public AgentUsage plus(AgentUsage other) {
        return new AgentUsage(
                capacity.plus(other.capacity),
                usage.plus(other.usage),
                reclaimed.plus(other.reclaimed),
                reclaimedInUse.plus(other.reclaimedInUse));
    }
}
