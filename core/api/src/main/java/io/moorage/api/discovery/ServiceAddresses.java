package io.moorage.api.discovery;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.util.List;

/**
 * A service and the addresses of its healthy instances.
 *
 * @param name an absolute path, such as {@code /shop/db}
 * @param visibleTo other roles that may see the service, with their descendants; {@code *} stands for all roles
 * @since 0.3
 */
@Experimental(since = "0.3")
public record ServiceAddresses(String name, Role role, List<Role> visibleTo, List<Port> ports) {

    public ServiceAddresses {
        visibleTo = List.copyOf(visibleTo);
        ports = List.copyOf(ports);
    }

    /** Returns whether tasks of a role may see the service. Those with the service's top-level role always may. */
    public boolean isVisibleTo(Role reader) {
        return reader.within(new Role(role.value().split("/", 2)[0]))
                || visibleTo.stream().anyMatch(allowed -> allowed.equals(Role.DEFAULT) || reader.within(allowed));
    }

    /**
     * One TCP port of a service.
     *
     * @param name empty if the port has none
     * @param stablePorts the ports at which clients reach it under the service's name, wherever the instances run
     * @param addresses in an order that depends only on the addresses
     */
    public record Port(String name, List<Integer> stablePorts, List<Address> addresses) {
        public Port {
            stablePorts = List.copyOf(stablePorts);
            addresses = List.copyOf(addresses);
        }
    }

    /** Where one instance listens. */
    public record Address(String host, int port) {}
}
