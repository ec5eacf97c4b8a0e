package io.moorage.testkit;

import io.moorage.api.AgentId;
import io.moorage.api.FaultDomain;
import io.moorage.api.Resources;
import io.moorage.api.Unavailability;
import io.moorage.api.Value;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/** An agent as the simulated cluster has it. */
final class SimAgent {
    final AgentId id;
    final String host;
    Resources total;
    Resources reclaimed = Resources.NONE;
    final SortedMap<String, Value> attributes;
    Optional<FaultDomain> domain = Optional.empty();
    boolean up = true;
    boolean drained;
    boolean gone;
    Optional<Unavailability> unavailability = Optional.empty();
    Instant askAt = Instant.MIN;

    SimAgent(AgentId id, String host, Resources total, SortedMap<String, Value> attributes) {
        this.id = id;
        this.host = host;
        this.total = total;
        this.attributes = attributes;
    }
}
