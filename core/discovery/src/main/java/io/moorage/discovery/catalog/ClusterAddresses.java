package io.moorage.discovery.catalog;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The masters, the agents, and the tasks that are not services.
 *
 * @param complete false while agents are still reregistering after a failover
 */
public record ClusterAddresses(
        Master leader, List<Master> masters, boolean complete, List<Agent> agents, List<TaskAddress> tasks) {
    /** A master's HTTP address. */
    public record Master(String host, int port) {}

    /** An agent's HTTP address. */
    public record Agent(String id, String ip, int port) {}

    public static ClusterAddresses fetch(MasterApi masters) throws IOException {
        return Catalog.read(masters.send("GET", "/moorage/v1/discovery"), ClusterAddresses.class);
    }

    /** Adds the earlier entries of agents that may still reregister. */
    public ClusterAddresses completedFrom(ClusterAddresses earlier) {
        if (complete) {
            return this;
        }
        var back = agents.stream().map(Agent::id).collect(Collectors.toSet());
        return new ClusterAddresses(
                leader,
                masters,
                false,
                Stream.concat(agents.stream(), earlier.agents.stream().filter(agent -> !back.contains(agent.id())))
                        .toList(),
                Stream.concat(tasks.stream(), earlier.tasks.stream().filter(task -> !back.contains(task.agentId())))
                        .toList());
    }
}
