package io.moorage.api.isolation;

import io.moorage.api.Experimental;
import io.moorage.api.containerizer.ContainerConfig;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * An isolator that enforces the launch policy's {@link io.moorage.api.tenancy.ServiceProtection}. While that is set,
 * tenants' work is placed only on agents with a healthy filter.
 */
@Experimental
public interface PortFilter extends Isolator {
    /** The ID of the shipped plugin, which is built into a root agent with TLS. */
    String PLUGIN = "firewall";

    /** With the value {@code true}, a task's ports are closed to other users, and it starts only where a filter works. */
    String REQUEST_VARIABLE = "MOORAGE_PROTECT_PORTS";

    /**
     * The DSCP value with which the agent marks the SYN of a health check, and of a connection that it has authorized
     * and forwards. A filter must admit it if the socket is root's.
     */
    int AGENT_DSCP = 3;

    /**
     * The DSCP value with which the agent marks the SYN of a download. A task chooses the address, so a filter must not
     * treat it as root's.
     */
    int DOWNLOAD_DSCP = 7;

    /**
     * The name of a Docker network and of its bridge, on which containers cannot reach each other. A filter moves a bridged
     * container there with the Docker option {@code network}, and the agent creates the network.
     */
    String TENANT_BRIDGE = "moorage0";

    /**
     * The upper half of the socket mark of a forwarded connection to a port that a container has not declared. The lower
     * half is that port, and the connection's destination is another host port of the container.
     */
    int OTHER_PORT_MARK = 0x4d00_0000;

    /** Returns whether a task's variables have the {@link #REQUEST_VARIABLE}. */
    static boolean isRequested(Map<String, String> variables) {
        return "true".equals(variables.get(REQUEST_VARIABLE));
    }

    /** Returns the name of a filter's table in nftables. Several agents can share a host, so each has its own. */
    static String tableOf(String stateDirectory) {
        var hash = UUID.nameUUIDFromBytes(stateDirectory.getBytes(StandardCharsets.UTF_8));
        return "moorage_" + hash.toString().substring(0, 8);
    }

    /** Receives the agent's rules, which the filter polls. Called once, after {@link #open}. Must not block. */
    void follow(Rules rules);

    /** The current rules. Thread-safe. */
    @Experimental
    interface Rules {
        /** Returns false while a starting agent waits for a master. Running containers then keep their last access. */
        boolean complete();

        /** Returns whether the agent knows that services are protected. */
        boolean enabled();

        /** Returns true. */
        // For PreviousRelease: its firewall plugin calls this, and stays on an upgraded agent until it is installed
        // again.
        default boolean failsClosed() {
            return true;
        }

        /** Returns who may connect to a container, or empty if everyone may. May block to look up a user. */
        Optional<Access> of(ContainerConfig container);

        /** Returns the only link-local addresses to which a starting container may connect, or empty for all. May block. */
        Optional<List<String>> linkLocal(ContainerConfig container);
    }

    /**
     * Who may connect to a container besides its own user. The lists are sorted.
     *
     * @param users the IDs of the users who may connect to every port
     * @param publishedPorts the host ports to which ingresses may connect
     * @param ingressAddresses IPv4 addresses and networks
     * @param metricsPorts the host ports to which the monitoring users and addresses may connect
     */
    @Experimental
    record Access(
            List<Integer> users,
            List<Integer> publishedPorts,
            List<Integer> ingressUsers,
            List<String> ingressAddresses,
            List<Integer> metricsPorts,
            List<Integer> monitoringUsers,
            List<String> monitoringAddresses) {
        /** Admits no monitoring. */
        // For PreviousRelease: its firewall plugin calls this.
        public Access(
                List<Integer> users,
                List<Integer> publishedPorts,
                List<Integer> ingressUsers,
                List<String> ingressAddresses) {
            this(users, publishedPorts, ingressUsers, ingressAddresses, List.of(), List.of(), List.of());
        }

        public Access {
            metricsPorts = List.copyOf(metricsPorts);
            monitoringUsers = List.copyOf(monitoringUsers);
            monitoringAddresses = List.copyOf(monitoringAddresses);
            users = List.copyOf(users);
            publishedPorts = List.copyOf(publishedPorts);
            ingressUsers = List.copyOf(ingressUsers);
            ingressAddresses = List.copyOf(ingressAddresses);
        }
    }
}
