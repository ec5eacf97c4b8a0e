package io.moorage.agent.runtime.names;

import io.moorage.agent.runtime.forwarder.ForwardingTable;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceHostName;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the roles on an agent see of the cluster's services.
 *
 * @param addresses for each role, the virtual address of each host name
 * @param routes the instances behind the ports of those addresses
 * @param allowed the views of the {@link ForwardingTable}
 */
record ServiceViews(
        Map<Role, SortedMap<String, String>> addresses,
        Map<Endpoint, List<Endpoint>> routes,
        Map<String, Set<String>> allowed) {
    /** Together with the virtual addresses, these must fit the forwarder's BPF map. */
    static final int STABLE_PORTS_MAX = 65_536;

    static ServiceViews of(Collection<ServiceAddresses> all, Set<Role> roles, VirtualAddresses virtual)
            throws IOException {
        var visible = new HashMap<String, ServiceAddresses>();
        var smallestFirst = all.stream()
                .filter(service -> stablePorts(service) > 0 && roles.stream().anyMatch(service::isVisibleTo))
                .sorted(Comparator.comparingInt(ServiceViews::stablePorts).thenComparing(ServiceAddresses::name))
                .toList();
        int ports = 0;
        for (var service : smallestFirst) {
            ports += stablePorts(service);
            if (ports <= STABLE_PORTS_MAX) {
                ServiceHostName.of(service.name()).ifPresent(name -> visible.put(name, service));
            }
        }
        var addresses = new HashMap<Role, SortedMap<String, String>>();
        roles.forEach(role -> addresses.put(role, new TreeMap<>()));
        var allowed = new HashMap<String, Set<String>>();
        var routes = new HashMap<Endpoint, List<Endpoint>>();
        var assigned = virtual.assign(visible.keySet());
        visible.forEach((name, service) -> {
            var address = assigned.get(name);
            if (address != null) {
                addresses.forEach((role, view) -> {
                    if (service.isVisibleTo(role)) {
                        view.put(name, address);
                        var own = allowed.computeIfAbsent(role.value(), first -> new HashSet<>());
                        own.add(address);
                        if (opensOtherPorts(service, role)) {
                            own.add(ForwardingTable.otherPortsOf(address).toString());
                        }
                    }
                });
                service.ports().forEach(port -> addRoutes(address, port, routes));
            }
        });
        return new ServiceViews(addresses, routes, allowed);
    }

    /** A service that is visible to all shows strangers only its declared ports. */
    private static boolean opensOtherPorts(ServiceAddresses service, Role role) {
        return service.ports().stream().anyMatch(ServiceAddresses.Port::otherPorts)
                && new ServiceAddresses(
                                service.name(),
                                service.role(),
                                service.visibleTo().stream()
                                        .filter(listed -> !listed.equals(Role.DEFAULT))
                                        .toList(),
                                List.of())
                        .isVisibleTo(role);
    }

    private static int stablePorts(ServiceAddresses service) {
        int count = 0;
        for (var port : service.ports()) {
            count += port.stablePorts().size() + (port.otherPorts() ? 1 : 0);
        }
        return count;
    }

    SortedMap<String, String> of(Role role) {
        return addresses.getOrDefault(role, new TreeMap<>());
    }

    private static void addRoutes(String address, ServiceAddresses.Port port, Map<Endpoint, List<Endpoint>> routes) {
        var instances = port.addresses().stream()
                .map(instance -> new Endpoint(instance.host(), instance.port()))
                .toList();
        port.stablePorts().forEach(stable -> routes.putIfAbsent(new Endpoint(address, stable), instances));
        if (port.otherPorts()) {
            routes.putIfAbsent(ForwardingTable.otherPortsOf(address), instances);
        }
    }
}
