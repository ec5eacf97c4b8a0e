package io.moorage.server.agent;

import io.moorage.agent.daemon.Agent;
import io.moorage.agent.daemon.DiskRelief;
import io.moorage.cli.client.Invocation;
import io.moorage.endpoints.ProcessLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An agent alone. */
public record RunningAgent(Agent agent, LeftTasks tasks) implements AutoCloseable {
    static RunningAgent start(
            Invocation invocation,
            AgentFlags flags,
            Path data,
            AgentMasters masters,
            Duration masterSilence,
            Optional<MeshMembership> mesh,
            ProcessLog log)
            throws InterruptedException {
        DiskRelief.beforeStart(
                data, data.resolve("work"), flags.retention().limits().manageDisk());
        var hostname =
                flags.hostname().orElseGet(() -> DefaultHostname.ofThisHost().choose(data, false));
        var resources = AgentPart.resources(data, flags.resources());
        var part = new AgentPart(flags, data, false);
        mesh.ifPresent(part::joinMesh);
        var agent = part.start(invocation, hostname, resources, masters, masterSilence, log);
        mesh.ifPresent(membership -> membership.connect(agent));
        return new RunningAgent(agent, new LeftTasks(data));
    }

    /** Completes with a sentence when it cannot go on. */
    public CompletableFuture<String> ended() {
        return agent.ended();
    }

    /** Once it is closed. */
    public String farewell() {
        return agent.image().gone()
                ? "The agent has stopped; none of its tasks remain."
                : "The agent has stopped; its tasks keep running.";
    }

    public int port() {
        return agent.httpPort();
    }

    /** Its tasks go on; of one that was marked gone none is left, and their keeper ends, too. */
    @Override
    public void close() throws InterruptedException {
        agent.close();
        if (agent.image().gone()) {
            tasks.end();
        }
    }
}
