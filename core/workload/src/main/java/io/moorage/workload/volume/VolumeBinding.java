package io.moorage.workload.volume;

import io.moorage.api.AgentId;
import io.moorage.api.Disk;
import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.workload.offer.AgentOffer;
import java.util.List;
import java.util.Map;

/**
 * The stored link between an instance and its volumes.
 *
 * @param id a unique ID, which is part of the persistence IDs and labels the instance's reservations
 * @param key the {@link VolumeRequest#key} of the instance
 * @param location the hostname and attributes of the agent, for placement constraints
 */
@Experimental
public record VolumeBinding(
        String id,
        String key,
        Role role,
        AgentId agentId,
        Map<String, String> location,
        List<VolumeSpec> volumes,
        State state) {
    /** The stage in the life of the volumes. */
    public enum State {
        /** The master has not confirmed the creation yet. */
        CREATING,
        /** The volumes exist, and the resources of the instance's task are reserved. */
        BOUND,
        /** The resources of the task will be unreserved when they are next offered. */
        RELEASING,
        /** Only the volumes remain. */
        KEPT,
        /** The volumes will be destroyed when they are next offered. */
        DESTROYING,
        /** The agent was marked gone. The instance cannot launch until {@link PersistentVolumes#destroy} is called. */
        LOST
    }

    public VolumeBinding {
        location = Map.copyOf(location);
        volumes = List.copyOf(volumes);
    }

    public String host() {
        return location.getOrDefault(AgentOffer.HOSTNAME, "");
    }

    /** Returns the ID under which the master and {@code moor volume} know a binding's volume. */
    public static String persistenceId(String id, int index) {
        return id + "." + index;
    }

    VolumeBinding in(State next) {
        return new VolumeBinding(id, key, role, agentId, location, volumes, next);
    }

    VolumeBinding with(String otherKey, List<VolumeSpec> specs) {
        return new VolumeBinding(id, otherKey, role, agentId, location, specs, state);
    }

    /** Returns this binding's volumes among the resources. */
    public Resources volumesIn(Resources resources) {
        return resources
                .reserved(role)
                .filter(kind -> kind.disk()
                        .flatMap(Disk::persistence)
                        .filter(persistence -> persistence.id().startsWith(id + "."))
                        .isPresent());
    }
}
