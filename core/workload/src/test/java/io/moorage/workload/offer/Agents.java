package io.moorage.workload.offer;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.Devices;
import io.moorage.api.FrameworkId;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.Unavailability;
import io.moorage.api.Value;
import io.moorage.api.VolumeSupport;
import io.moorage.workload.Deliveries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Offers and tasks for tests; what is irrelevant has a default. */
public final class Agents {
    private Agents() {}

    public static Offer offer(String id, String agent, double cpus) {
        return offer(id, agent, Resources.of(cpus, 1024, 1024), Map.of());
    }

    public static Offer offer(String id, String agent, Resources resources, Map<String, Value> attributes) {
        return new Offer(
                new OfferId(id),
                new FrameworkId("f"),
                new AgentId(agent),
                agent + ".host",
                "10.0.0.1",
                Role.DEFAULT,
                resources,
                new TreeMap<>(attributes));
    }

    /** The same offer in another role. */
    public static Offer in(Role role, Offer offer) {
        return new Offer(
                offer.id(),
                offer.frameworkId(),
                offer.agentId(),
                offer.hostname(),
                offer.ip(),
                role,
                offer.resources(),
                offer.attributes());
    }

    /** The same offer of an agent whose machine is maintained after this time, for an hour. */
    public static Offer maintained(Offer offer, Duration after) {
        var window = new Unavailability(Deliveries.NOW.plus(after), Optional.of(Duration.ofHours(1)));
        return new Offer(
                offer.id(),
                offer.frameworkId(),
                offer.agentId(),
                offer.hostname(),
                offer.ip(),
                offer.role(),
                offer.resources(),
                offer.attributes(),
                offer.domain(),
                Optional.of(window));
    }

    public static Offer heldFor(String demandId, Offer offer) {
        return new Offer(
                offer.id(),
                offer.frameworkId(),
                offer.agentId(),
                offer.hostname(),
                offer.ip(),
                offer.role(),
                offer.resources(),
                offer.attributes(),
                offer.domain(),
                offer.unavailability(),
                offer.missingRuntimes(),
                offer.executorIds(),
                offer.agentResources(),
                offer.quotaLimits(),
                Optional.of(demandId),
                Devices.NONE,
                VolumeSupport.NONE,
                List.of());
    }

    static Offer withModels(Offer offer, String... ids) {
        return new Offer(
                offer.id(),
                offer.frameworkId(),
                offer.agentId(),
                offer.hostname(),
                offer.ip(),
                offer.role(),
                offer.resources(),
                offer.attributes(),
                offer.domain(),
                offer.unavailability(),
                offer.missingRuntimes(),
                offer.executorIds(),
                offer.agentResources(),
                offer.quotaLimits(),
                offer.heldFor(),
                offer.devices(),
                offer.volumeSupport(),
                List.of(ids));
    }

    public static AgentOffer agent(Offer offer) {
        var agent = new AgentOffer(offer, Deliveries.NOW);
        agent.add(offer);
        return agent;
    }

    public static TaskInfo task(String id, String agent, double cpus, String command) {
        return new TaskInfo(
                new TaskId(id),
                id,
                new AgentId(agent),
                Resources.of(cpus, 0, 0),
                CommandInfo.shell(command, Map.of()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>());
    }
}
