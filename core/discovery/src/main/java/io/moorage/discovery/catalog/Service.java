package io.moorage.discovery.catalog;

import io.moorage.protocol.api.DiscoveryApi.DiscoveredTask;
import java.util.List;

/**
 * An app or pod with its healthy instances.
 *
 * @param tasks the instances as DNS publishes them
 * @param createdAt in epoch milliseconds; 0 for an app from before release 0.3
 */
public record Service(String id, List<Port> ports, List<DiscoveredTask> tasks, long createdAt) {
    /**
     * A TCP port as the proxy serves it.
     *
     * @param servicePort the port on which the proxy listens; 0 for none
     * @param http whether the service port balances HTTP requests instead of connections
     * @param groups the proxy groups that serve it
     */
    public record Port(
            int servicePort, boolean http, List<String> hosts, List<String> groups, List<Backend> backends) {}

    /** The address of one instance's port. The key identifies the instance in reports to the master. */
    public record Backend(String key, String host, int port) {}
}
