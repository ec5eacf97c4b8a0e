package io.moorage.protocol.api;

import static io.moorage.protocol.Consistency.LEADER;
import static io.moorage.protocol.Permission.READ;

import io.moorage.protocol.Empty;
import io.moorage.protocol.Operation;
import io.moorage.protocol.json.Field;
import java.util.List;

/** The tasks and addresses that DNS and the proxy serve. */
public final class DiscoveryApi {
    public static final Operation<Empty, Discovery> GET_DISCOVERY = Operation.get(
                    "/discovery", READ, "List the addresses of masters, agents and other frameworks' tasks")
            .needs(LEADER)
            .returns(Discovery.class);

    public record Discovery(
            HostAndPort leader,
            List<HostAndPort> masters,
            @Field("False while agents are reconnecting.") boolean complete,
            List<DiscoveredAgent> agents,
            List<DiscoveredTask> tasks) {}

    public record HostAndPort(String host, int port) {}

    public record DiscoveredAgent(String id, String ip, int port) {}

    public record DiscoveredTask(
            String id,
            String name,
            String agentId,

            @Field("The task's own address on a named network, and otherwise its agent's.")
            String ip,

            @Field("The ports at the agent's address.") List<Long> hostPorts,
            @Field("The ports at `ip`.") List<DiscoveredPort> ports,
            String framework) {}

    /** The name may be empty, and the protocol may be a comma-separated list. */
    public record DiscoveredPort(String name, String protocol, int number) {}

    private DiscoveryApi() {}
}
