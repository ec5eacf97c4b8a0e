package io.moorage.testkit;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.Devices;
import io.moorage.api.FaultDomain;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Unavailability;
import io.moorage.api.Value;
import io.moorage.api.VolumeSupport;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.link.Capabilities;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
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
    VolumeSupport volumeSupport = VolumeSupport.COPIES;
    List<String> missing = List.of();
    boolean up = true;
    boolean drained;
    boolean gone;
    /** Whether the leader still waits for it after a failover. */
    boolean awaited;

    Optional<Unavailability> unavailability = Optional.empty();
    Instant askAt = Instant.MIN;

    SimAgent(AgentId id, String host, Resources total, SortedMap<String, Value> attributes) {
        this.id = id;
        this.host = host;
        this.total = total;
        this.attributes = attributes;
    }

    /** Returns the agent's entry in the set of agents, which has only those that are up. */
    Optional<ClusterAgent> describe() {
        var state = drained ? ClusterAgent.State.DRAINED : ClusterAgent.State.ACTIVE;
        return up
                ? Optional.of(new ClusterAgent(id, host, attributes, domain, missing, state, List.of()))
                : Optional.empty();
    }

    AgentInfo info() {
        return new AgentInfo(host, "10.0.0.1", 5051, total, attributes, "simulated", domain, Capabilities.AGENT);
    }

    Offer offer(OfferId offerId, Role role, Resources resources, Optional<String> heldFor) {
        return new Offer(
                offerId,
                SchedulerHost.FRAMEWORK,
                id,
                host,
                "10.0.0.1",
                role,
                resources,
                attributes,
                domain,
                unavailability,
                missing,
                List.of(),
                Optional.of(total),
                Collections.emptySortedMap(),
                heldFor,
                Devices.NONE,
                volumeSupport,
                List.of());
    }
}
