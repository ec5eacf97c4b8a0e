package io.moorage.api;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An offer of one agent's resources to a framework in one of its roles. The resources are held until the offer is
 * accepted, declined or rescinded.
 *
 * @param unavailability the scheduled maintenance of the agent's machine, if any
 */
public record Offer(
        OfferId id,
        FrameworkId frameworkId,
        AgentId agentId,
        String hostname,
        String ip,
        Role role,
        Resources resources,
        SortedMap<String, Value> attributes,
        Optional<FaultDomain> domain,
        Optional<Unavailability> unavailability) {
    public Offer {
        attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        // A master that knows of none leaves these out, and a codec then gives null.
        domain = domain == null ? Optional.empty() : domain;
        unavailability = unavailability == null ? Optional.empty() : unavailability;
    }

    /** Creates an offer with no fault domain and no scheduled maintenance. */
    public Offer(
            OfferId id,
            FrameworkId frameworkId,
            AgentId agentId,
            String hostname,
            String ip,
            Role role,
            Resources resources,
            SortedMap<String, Value> attributes) {
        this(id, frameworkId, agentId, hostname, ip, role, resources, attributes, Optional.empty(), Optional.empty());
    }
}
