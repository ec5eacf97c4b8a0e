package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An offer of one agent's resources to a framework in one of its roles. The resources are held until the offer is
 * accepted, declined or rescinded.
 *
 * @param unavailability the scheduled maintenance of the agent's machine, if any
 * @param missingRuntimes the runtimes that the agent reports as unavailable, such as {@link RuntimeStatus#DOCKER}
 * @param agentResources all resources of the agent, whether free or not, if the master reports them
 * @param quotaLimits the lowest quota limit of each resource among the role and its ancestors, whether used or not
 * @param heldFor the ID of the {@link io.moorage.api.demand.Demand} for which the master set these resources aside. Launch only that
 *     workload on the offer, or decline it
 * @param devices what is free on the agent's devices, which a task must fit as well as the resources
 * @param volumeSupport whether the agent can hold named volumes
 * @param cachedModels the {@link ModelSource#cacheId} of each of the role's models that the agent has
 * @param pluginRuntimes the available runtimes that the agent's plugins provide
 */
@Stable
public record Offer(
        OfferId id,
        FrameworkId frameworkId,
        AgentId agentId,
        String hostname,
        String ip,
        Role role,
        Resources resources,
        SortedMap<String, Value> attributes,
        @Experimental Optional<FaultDomain> domain,
        @Experimental Optional<Unavailability> unavailability,

        List<String> missingRuntimes,

        @Experimental List<ExecutorId> executorIds,

        Optional<Resources> agentResources,

        SortedMap<String, Value.Scalar> quotaLimits,

        Optional<String> heldFor,

        @Experimental Devices devices,

        @Experimental VolumeSupport volumeSupport,

        List<String> cachedModels,

        @Experimental(since = "0.6") @Compatible("Without it, no task is placed in a plugin's runtime.")
        List<String> pluginRuntimes) {
    public Offer {
        pluginRuntimes = pluginRuntimes == null ? List.of() : List.copyOf(pluginRuntimes);
        cachedModels = cachedModels == null ? List.of() : List.copyOf(cachedModels);
        volumeSupport = volumeSupport == null ? VolumeSupport.NONE : volumeSupport;
        devices = devices == null ? Devices.NONE : devices;
        heldFor = heldFor == null ? Optional.empty() : heldFor;
        quotaLimits = quotaLimits == null || quotaLimits.isEmpty()
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(quotaLimits));
        agentResources = agentResources == null ? Optional.empty() : agentResources;
        missingRuntimes = missingRuntimes == null ? List.of() : List.copyOf(missingRuntimes);
        attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
        // A master that knows of none leaves these out, and a codec then gives null.
        domain = domain == null ? Optional.empty() : domain;
        unavailability = unavailability == null ? Optional.empty() : unavailability;
        executorIds = executorIds == null ? List.of() : List.copyOf(executorIds);
    }

    /** Creates an offer of an agent without runtimes of plugins. */
    @Experimental
    public Offer(
            OfferId id,
            FrameworkId frameworkId,
            AgentId agentId,
            String hostname,
            String ip,
            Role role,
            Resources resources,
            SortedMap<String, Value> attributes,
            Optional<FaultDomain> domain,
            Optional<Unavailability> unavailability,
            List<String> missingRuntimes,
            List<ExecutorId> executorIds,
            Optional<Resources> agentResources,
            SortedMap<String, Value.Scalar> quotaLimits,
            Optional<String> heldFor,
            Devices devices,
            VolumeSupport volumeSupport,
            List<String> cachedModels) {
        this(
                id,
                frameworkId,
                agentId,
                hostname,
                ip,
                role,
                resources,
                attributes,
                domain,
                unavailability,
                missingRuntimes,
                executorIds,
                agentResources,
                quotaLimits,
                heldFor,
                devices,
                volumeSupport,
                cachedModels,
                List.of());
    }

    /** Creates an offer of an agent that has every built-in runtime. */
    @Experimental
    public Offer(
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
        this(
                id,
                frameworkId,
                agentId,
                hostname,
                ip,
                role,
                resources,
                attributes,
                domain,
                unavailability,
                List.of(),
                List.of(),
                Optional.empty(),
                Collections.emptySortedMap(),
                Optional.empty(),
                Devices.NONE,
                VolumeSupport.NONE,
                List.of());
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

    /** Returns a copy with the given resources and devices. */
    @Experimental
    public Offer with(Resources otherResources, Devices otherDevices) {
        return new Offer(
                id,
                frameworkId,
                agentId,
                hostname,
                ip,
                role,
                otherResources,
                attributes,
                domain,
                unavailability,
                missingRuntimes,
                executorIds,
                agentResources,
                quotaLimits,
                heldFor,
                otherDevices,
                volumeSupport,
                cachedModels,
                pluginRuntimes);
    }
}
