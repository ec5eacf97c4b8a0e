package io.moorage.discovery.catalog;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.moorage.protocol.api.DiscoveryApi.DiscoveredTask;
import java.util.List;

/**
 * An app or pod with its healthy instances.
 *
 * @param tasks the instances as DNS publishes them
 * @param createdAt in epoch milliseconds; 0 for an app from before release 0.3
 * @param udpPorts the published UDP ports, which have no host names
 */
public record Service(
        String id,
        List<Port> ports,
        List<DiscoveredTask> tasks,
        long createdAt,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Port> udpPorts,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Scale scale,
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean hiddenFromDns) {

    public Service(String id, List<Port> ports, List<DiscoveredTask> tasks, long createdAt, List<Port> udpPorts) {
        this(id, ports, tasks, createdAt, udpPorts, Scale.NONE, false);
    }

    public Service(String id, List<Port> ports, List<DiscoveredTask> tasks, long createdAt) {
        this(id, ports, tasks, createdAt, List.of());
    }

    /**
     * A port as the proxy serves it.
     *
     * @param servicePort the port on which the proxy listens; 0 for none
     * @param http whether the service port balances HTTP requests instead of connections
     * @param hosts the host names of which it gets all paths
     * @param groups the proxy groups that serve it
     * @param routes empty if {@code hosts} says it all
     * @param allowed the addresses and networks of its clients; empty for all
     */
    public record Port(
            int servicePort,
            boolean http,
            List<String> hosts,
            List<String> groups,
            List<Backend> backends,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<HostRoute> routes,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> allowed) {
        public List<HostRoute> allRoutes() {
            return routes.isEmpty()
                    ? hosts.stream()
                            .map(host -> new HostRoute(host, "", "", "", false))
                            .toList()
                    : routes;
        }
    }

    /**
     * The requests for a host name that a port gets. Paths have no trailing slash.
     *
     * @param path the prefix of the requests' paths; empty for all
     * @param strip the prefix that is removed before forwarding; empty for none
     * @param tlsSecret the name of the secret with the host's certificate; empty for none
     * @param redirect whether HTTP requests are redirected to HTTPS
     */
    public record HostRoute(String host, String path, String strip, String tlsSecret, boolean redirect) {}

    /**
     * The address of one instance's port.
     *
     * @param key identifies the instance in reports to the master
     * @param release the instance's configuration version; empty for a kind without versions
     * @param http2 whether the instance expects HTTP/2 without TLS
     */
    public record Backend(
            String key,
            String host,
            int port,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String release,
            @JsonSetter(nulls = Nulls.AS_EMPTY) boolean http2) {
        public Backend(String key, String host, int port) {
            this(key, host, port, "", false);
        }
    }
}
