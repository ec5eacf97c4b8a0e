package io.moorage.server.agent;

import io.moorage.agent.daemon.SandboxRetention;
import io.moorage.agent.engine.ExecutorTimeouts;
import io.moorage.agent.runtime.fetch.FetchSettings;
import io.moorage.api.FaultDomain;
import io.moorage.api.PluginId;
import io.moorage.cli.client.MasterAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What was said of an agent.
 *
 * @param http where its own endpoints listen; port 0 takes a free one
 * @param clusterSecret by which it makes its certificate itself; others join by a token
 * @param authenticate whether callers at its own port are asked who they are; always where it has a certificate
 * @param fetcher the settings of the fetcher, by the agent's data directory
 * @param taskJavaHome the {@code JAVA_HOME} of process tasks
 * @param switchUser whether processes run as the users that their commands name, where the agent is root
 * @param capCpus whether tasks have no more processors than they ask for
 * @param reclaim whether the unused requests of tasks are offered as revocable resources
 * @param firewall whether a root agent with TLS has the firewall plugin built in
 * @param serviceNames whether tasks reach services by name
 * @param ip where tasks' host ports are reached; loopback when nothing was said
 */
public record AgentFlags(
        MasterAddress http,
        boolean insecureListen,
        RuntimeChoice runtime,
        String resources,
        String attributes,
        Map<String, String> textAttributes,
        Optional<String> ip,
        Optional<String> hostname,
        Optional<FaultDomain> domain,
        Optional<Path> clusterSecret,
        boolean authenticate,
        SandboxRetention retention,
        ExecutorTimeouts executors,
        StallTimeouts stalls,
        Function<Path, FetchSettings> fetcher,
        Path taskJavaHome,
        boolean switchUser,
        boolean capCpus,
        boolean reclaim,
        boolean firewall,
        boolean serviceNames,
        Map<PluginId, Map<String, String>> pluginSettings) {
    /** Returns the hostname of one of the agents of {@code moor up}. Several agents get their number as a suffix. */
    public String hostnameOf(int number, int agents, Path data) {
        return hostname.orElseGet(() -> DefaultHostname.ofThisHost().choose(data, ip.isEmpty()))
                + (agents == 1 ? "" : "-" + number);
    }
}
