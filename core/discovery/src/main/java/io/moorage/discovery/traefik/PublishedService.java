package io.moorage.discovery.traefik;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import java.util.List;

/**
 * An app or pod in the catalog's view {@code ingress}: only the ports with a host name or a chosen service port.
 *
 * @param grantedHosts the role's {@code proxy_hosts} if the app names a certificate, otherwise empty
 */
record PublishedService(
        String id,
        String role,
        List<String> grantedHosts,
        List<Port> ports,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Scale scale) {
    /**
     * A port with its validated labels.
     *
     * @param servicePort 0 for none
     * @param http whether the service port balances HTTP requests instead of connections
     * @param http2 whether the instances expect HTTP/2 without TLS
     * @param login {@code REALM:USER:HASH}, or empty for no password
     * @param allowed the networks of the clients; empty for all
     */
    record Port(
            int index,
            int servicePort,
            boolean http,
            boolean http2,
            boolean sticky,
            boolean acme,
            String login,
            List<String> allowed,
            List<String> groups,
            List<Service.HostRoute> routes,
            List<Backend> backends) {

        Port withBackends(List<Backend> changed) {
            return new Port(index, servicePort, http, http2, sticky, acme, login, allowed, groups, routes, changed);
        }
    }

    /** The address of one instance's port. The key identifies the instance in reports to the master. */
    record Backend(String key, String host, int port, long weight) {}
}
