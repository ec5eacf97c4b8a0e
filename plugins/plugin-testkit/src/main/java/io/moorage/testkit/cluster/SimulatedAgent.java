package io.moorage.testkit.cluster;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Stable;
import io.moorage.simulation.SimAgent;
import java.util.List;
import java.util.Set;

/** A simulated host and its agent, with methods to inject faults. */
@Stable
public final class SimulatedAgent {
    private final SimulatedCluster cluster;
    private final SimAgent agent;

    SimulatedAgent(SimulatedCluster cluster, SimAgent agent) {
        this.cluster = cluster;
        this.agent = agent;
    }

    /** Returns the hostname that appears in offers. */
    public String name() {
        return agent.name();
    }

    /** Returns the ID assigned by the master. Fails the test if the agent has not registered yet. */
    public AgentId id() {
        return cluster.idOf(this);
    }

    /** Returns the tasks running on the host, even while it is unreachable. */
    public List<RunningTask> tasks() {
        return agent.host().running().stream()
                .map(config -> new RunningTask(this, config.task(), config.containerId()))
                .toList();
    }

    /** Returns the directories of the persistent volumes on the host's disk. */
    public Set<String> volumes() {
        return agent.host().volumes();
    }

    /** Returns the dynamic reservations and persistent volumes that the master has stored for this agent. */
    public Resources reserved() {
        return cluster.reservedOn(id());
    }

    /**
     * Disconnects the host until {@link #comeBack} and advances time until the master marks the agent unreachable.
     * Tasks keep running.
     */
    public void lose() {
        cutOff();
        cluster.advanceUntil("the master marks " + name() + " unreachable", () -> cluster.isUnreachable(this));
    }

    /** Reconnects the host, starts the agent and advances time until it has reregistered. */
    public void comeBack() {
        reconnect();
        start();
        cluster.advanceUntil(name() + " is registered again", () -> cluster.isConnected(this));
    }

    /** Disconnects the host from the network. Tasks keep running. */
    public void cutOff() {
        cluster.network().cutOff(name());
    }

    public void reconnect() {
        cluster.network().rejoin(name());
    }

    /** Kills the agent process as {@code kill -9} would. Tasks keep running. */
    public void kill() {
        agent.kill();
    }

    /** Powers off the host, terminating all its tasks. */
    public void losePower() {
        agent.losePower();
    }

    /** Starts the agent with its persisted state after {@link #kill} or {@link #losePower}. */
    public void start() {
        agent.boot();
    }

    boolean up() {
        return agent.up();
    }

    SimAgent agent() {
        return agent;
    }

    @Override
    public String toString() {
        return name();
    }
}
