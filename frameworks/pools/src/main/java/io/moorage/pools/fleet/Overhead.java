package io.moorage.pools.fleet;

import io.moorage.api.Resources;
import io.moorage.api.machine.RentedAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** What {@code everyAgent} services take of each machine of a pool. An idle machine shows it, because nothing else runs there. */
final class Overhead {
    /** Bounds the effect of a service that was removed while the pool had no machines. */
    static final Duration REMEMBERED = Duration.ofMinutes(30);

    private Resources amounts = Resources.NONE;
    private Instant until = Instant.MIN;

    void observe(List<RentedAgent> agents, Instant now) {
        if (!now.isBefore(until)) {
            amounts = Resources.NONE;
        }
        for (var agent : agents) {
            var taken = agent.allocated().stream()
                    .map(RentedAgent.RoleAllocation::resources)
                    .reduce(Resources.NONE, Resources::plus);
            // A new machine shows less until its services have started.
            if (agent.idleSince().isPresent() && taken.contains(amounts)) {
                amounts = taken;
                until = now.plus(REMEMBERED);
            }
        }
    }

    Resources amounts() {
        return amounts;
    }
}
