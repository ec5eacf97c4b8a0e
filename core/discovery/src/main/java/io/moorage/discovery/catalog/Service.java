package io.moorage.discovery.catalog;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.moorage.protocol.api.DiscoveryApi.DiscoveredTask;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * A workload with its routes and healthy instances, as DNS, the proxy and the runner of Traefik read it.
 *
 * @param tasks the instances as DNS publishes them
 * @param createdAt in epoch milliseconds; 0 for an app from before release 0.3
 * @param udpPorts the published UDP ports, which have no host names
 * @param grantedHosts the role's {@code proxy_hosts} if the workload names a certificate, otherwise empty
 */
public record Service(
        String id,
        List<Port> ports,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<DiscoveredTask> tasks,
        long createdAt,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Port> udpPorts,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Scale scale,
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean hiddenFromDns,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String role,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> grantedHosts) {

    public Service(
            String id,
            List<Port> ports,
            List<DiscoveredTask> tasks,
            long createdAt,
            List<Port> udpPorts,
            Scale scale,
            boolean hiddenFromDns) {
        this(id, ports, tasks, createdAt, udpPorts, scale, hiddenFromDns, "", List.of());
    }

    public Service(String id, List<Port> ports, List<DiscoveredTask> tasks, long createdAt, List<Port> udpPorts) {
        this(id, ports, tasks, createdAt, udpPorts, Scale.NONE, false);
    }

    public Service(String id, List<Port> ports, List<DiscoveredTask> tasks, long createdAt) {
        this(id, ports, tasks, createdAt, List.of());
    }

    /**
     * A port as the proxies serve it.
     *
     * @param servicePort the port on which the proxy listens; 0 for none
     * @param http whether the service port balances HTTP requests instead of connections
     * @param hosts the host names of which it gets all paths
     * @param groups the proxy groups that serve it
     * @param routes empty if {@code hosts} says it all
     * @param allowed the addresses and networks of its clients; empty for all
     * @param index its position among the workload's ports
     * @param login {@code REALM:USER:HASH}, or empty for no password
     * @param http2 whether instances of the current release expect HTTP/2
     * @param acme whether a Traefik with an ACME service of its own orders the certificates there
     */
    public record Port(
            int servicePort,
            boolean http,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> hosts,
            List<String> groups,
            List<Backend> backends,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<HostRoute> routes,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> allowed,
            int index,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String login,
            boolean sticky,
            boolean http2,
            boolean acme,
            @JsonSetter(nulls = Nulls.AS_EMPTY) Canary canary) {
        /** Creates a port without further settings. */
        public Port(
                int servicePort,
                boolean http,
                List<String> hosts,
                List<String> groups,
                List<Backend> backends,
                List<HostRoute> routes,
                List<String> allowed) {
            this(servicePort, http, hosts, groups, backends, routes, allowed, 0, "", false, false, false, Canary.NONE);
        }

        public List<HostRoute> allRoutes() {
            return routes.isEmpty()
                    ? hosts.stream()
                            .map(host -> new HostRoute(host, "", "", "", false))
                            .toList()
                    : routes;
        }

        /** Returns whether a proxy serves the port. One without groups serves all. */
        public boolean isInGroups(Set<String> ofProxy) {
            return ofProxy.isEmpty() || !Collections.disjoint(ofProxy, groups);
        }

        /** Returns whether a proxy may open the service port. Nobody could ask a TCP client for the password. */
        public boolean opensServicePort() {
            return servicePort != 0 && (http || login.isEmpty());
        }

        /** Returns the port for a load balancer that checks the clients, and leaves the choice of instances to a relay. */
        public Port beforeRelay(Backend relay) {
            return new Port(
                    servicePort,
                    http,
                    hosts,
                    groups,
                    List.of(relay),
                    routes,
                    allowed,
                    index,
                    login,
                    false,
                    http2,
                    acme,
                    Canary.NONE);
        }

        /** Returns the port as that relay serves it. */
        public Port atRelay() {
            return new Port(
                    0, http, List.of(), List.of(), backends, List.of(), List.of(), index, "", sticky, http2, false,
                    canary);
        }
    }

    /**
     * The share of the requests that the instances of an update get until it is promoted.
     *
     * @param percent 0 if all instances get equal shares
     */
    public record Canary(int percent, Set<String> keys) {
        public static final Canary NONE = new Canary();

        /** Creates the value of a port without the field. */
        public Canary() {
            this(0, Set.of());
        }

        public boolean includes(Backend backend) {
            return keys.contains(backend.key());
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
