package io.moorage.workload.offer;

import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.SchedulerCall;
import java.util.List;
import java.util.Optional;

/**
 * The framework callbacks used by an {@link OfferRound}. They run many times per turn and must be fast.
 *
 * @param <K> the key in the launch queue
 * @param <G> the workload kind; if one key of a kind does not fit an offer, none does
 * @param <W> the workload description that deciders examine
 */
@Experimental
public interface Placement<K, G, W> {
    G kind(K key);

    W work(K key);

    /** Returns the role and reservations that the workload may use. It must be the same for all workloads of a kind. */
    RoleClaim claim(W work);

    /**
     * Creates and records a task for an offer that passed all deciders. The task must request resources by name only,
     * and is launched in this turn.
     */
    TaskInfo launch(K key, AgentOffer offer);

    /** Creates and records a task group in the same way. If this returns empty, {@link #launch} is called instead. */
    default Optional<SchedulerCall.LaunchGroup> launchGroup(K key, AgentOffer offer) {
        return Optional.empty();
    }

    /** Returns the ID under which the key's demand is reported. Only such a key uses an offer that is held for that ID. */
    default String demandId(K key) {
        return String.valueOf(key);
    }

    /** Returns the scalar resources of one task. Only rounds with {@link Packing} need it. */
    default Resources size(W work) {
        return Resources.NONE;
    }

    /**
     * Returns the active tasks of a workload whose tasks should not fail together, and otherwise empty. Rounds with {@link Packing}
     * spread such tasks over zones and agents.
     */
    default Optional<List<Packing.Replica>> replicas(K key) {
        return Optional.empty();
    }

    /**
     * Returns the name of a cache that the workload leaves on its agent. Workloads with the same name try the agents in the same
     * order, also after a failover.
     */
    default Optional<String> affinity(W work) {
        return Optional.empty();
    }

    /** Returns the cache IDs of the workload's models. Agents that have them are tried first, except those with a replica. */
    default List<String> models(W work) {
        return List.of();
    }

    /** Returns whether the framework can launch another task. */
    default boolean hasRoom() {
        return true;
    }
}
