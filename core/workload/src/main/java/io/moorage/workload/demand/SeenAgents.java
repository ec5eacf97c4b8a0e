package io.moorage.workload.demand;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.VolumeSupport;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.mount.KnownVolumes;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.VolumeLocations;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The connected agents that a framework has been offered. A {@link ShapeBuilder} lists the suitable ones if the master
 * cannot check a requirement itself.
 */
@Experimental
public final class SeenAgents {
    private static final int AGENTS_MAX = AgentChoice.AGENTS_MAX / 2;

    private final Map<AgentId, Seen> agents = new LinkedHashMap<>();
    private final Map<String, Integer> agentsByHost = new HashMap<>();
    private KnownVolumes volumes = new KnownVolumes();
    private long reads;

    private record Seen(Offer offer, Instant at) {
        AgentOffer idle() {
            return new AgentOffer(offer, at)
                    .withRemaining(offer.agentResources().orElse(offer.resources()));
        }
    }

    SeenAgents() {}

    /** Returns whether two agents have the same hostname, so that a limit per agent is not a limit per host. */
    public boolean shareHosts() {
        reads++;
        return agentsByHost.size() < agents.size();
    }

    /** Returns the agents that pass the test when it is given all their resources. */
    List<AgentId> matching(Predicate<AgentOffer> test) {
        reads++;
        return agents.values().stream()
                .map(Seen::idle)
                .filter(test)
                .map(AgentOffer::agentId)
                .toList();
    }

    /** Returns all resources of an agent, with the reservations that it had at its latest offer. */
    Optional<Resources> resources(AgentId id) {
        reads++;
        return Optional.ofNullable(agents.get(id)).map(seen -> seen.idle().remaining());
    }

    void use(KnownVolumes known) {
        volumes = known;
    }

    VolumeLocations volumes() {
        reads++;
        return new VolumeLocations(volumes);
    }

    /** Returns whether an agent is known to need no staging space for snapshots. */
    boolean clones(AgentId id) {
        var seen = agents.get(id);
        return seen != null && seen.offer().volumeSupport() == VolumeSupport.CLONES;
    }

    /** Returns how often the agents were examined, which shows whether a demand depends on them. */
    long reads() {
        return reads;
    }

    /** Returns whether the event added, changed or removed an agent. */
    boolean observe(SchedulerEvent event, Instant now) {
        boolean changed = false;
        if (event instanceof SchedulerEvent.Offers offers) {
            for (var offer : offers.offers()) {
                changed |= add(offer, now);
            }
        } else if (event instanceof SchedulerEvent.Failure failure) {
            changed = remove(failure.agentId());
        }
        return changed;
    }

    private boolean add(Offer offer, Instant now) {
        var known = agents.get(offer.agentId());
        if (known == null ? agents.size() == AGENTS_MAX : sameAgent(known.offer(), offer)) {
            return false;
        }
        remove(offer.agentId());
        agents.put(offer.agentId(), new Seen(offer, now));
        agentsByHost.merge(offer.hostname(), 1, Integer::sum);
        return true;
    }

    private static boolean sameAgent(Offer one, Offer other) {
        return one.hostname().equals(other.hostname())
                && one.attributes().equals(other.attributes())
                && one.domain().equals(other.domain())
                && one.volumeSupport() == other.volumeSupport()
                && one.agentResources().equals(other.agentResources());
    }

    private boolean remove(AgentId id) {
        var known = agents.remove(id);
        if (known != null) {
            agentsByHost.computeIfPresent(known.offer().hostname(), (host, count) -> count == 1 ? null : count - 1);
        }
        return known != null;
    }
}
