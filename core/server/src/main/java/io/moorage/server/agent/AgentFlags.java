package io.moorage.server.agent;

import io.moorage.agent.daemon.SandboxRetention;
import io.moorage.agent.engine.ExecutorTimeouts;
import io.moorage.api.FaultDomain;
import io.moorage.api.PluginId;
import io.moorage.cli.client.MasterAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What was said of an agent.
 *
 * @param http where its own endpoints listen; port 0 takes a free one
 * @param clusterSecret by which it makes its certificate itself; others join by a token
 * @param authenticate whether callers at its own port are asked who they are; always where it has a certificate
 * @param switchUser whether processes run as the users that their commands name, where the agent is root
 * @param capCpus whether tasks have no more processors than they ask for
 * @param ip where tasks' host ports are reached; loopback when nothing was said
 */
public record AgentFlags(
        MasterAddress http,
        boolean insecureListen,
        RuntimeChoice runtime,
        String resources,
        String attributes,
        Optional<String> ip,
        Optional<String> hostname,
        Optional<FaultDomain> domain,
        Optional<Path> clusterSecret,
        boolean authenticate,
        SandboxRetention retention,
        ExecutorTimeouts executors,
        StallTimeouts stalls,
        boolean switchUser,
        boolean capCpus,
        Map<PluginId, Map<String, String>> pluginSettings) {
    /** The flags of one of several agents on this host; each has a name of its own, and only one can have a port that was named. */
    public AgentFlags named(int number, int agents) {
        if (agents == 1) {
            return this;
        }
        String name = hostname.orElseGet(AgentPart::hostname) + "-" + number;
        return new AgentFlags(
                new MasterAddress(http.host(), 0),
                insecureListen,
                runtime,
                resources,
                attributes,
                ip,
                Optional.of(name),
                domain,
                clusterSecret,
                authenticate,
                retention,
                executors,
                stalls,
                switchUser,
                capCpus,
                pluginSettings);
    }
}
