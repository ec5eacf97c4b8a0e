package io.moorage.agent.runtime.names;

import io.moorage.agent.runtime.forwarder.ForwardingTable;
import io.moorage.agent.runtime.forwarder.ForwardingTable.Endpoint;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceHostName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the roles on an agent see of the cluster's services.
 *
 * @param addresses for each role, the virtual address of each host name
 * @param routes the instances behind the ports of those addresses
 * @param allowed the views of the {@link ForwardingTable}
 * @param queues the routes whose connections may wait
 * @param near the hosts that routes prefer, because they are in this agent's region
 * @param services the ID of the service at each virtual address
 */
record ServiceViews(
        Map<Role, SortedMap<String, String>> addresses,
        Map<Endpoint, List<Endpoint>> routes,
        Map<String, Set<String>> allowed,
        Map<Endpoint, ForwardingTable.Queue> queues,
        Map<Endpoint, Set<String>> near,
        Map<String, String> services) {
    /** Together with the virtual addresses, these must fit the forwarder's BPF map. */
    static final int STABLE_PORTS_MAX = 65_536;

    static ServiceViews of(Map<String, ServiceAddresses> all, Set<Role> roles, VirtualAddresses virtual, String region)
            throws IOException {
        var visible = new HashMap<String, ServiceAddresses>();
        var smallestFirst = all.values().stream()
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
        var queues = new HashMap<Endpoint, ForwardingTable.Queue>();
        var near = new HashMap<Endpoint, Set<String>>();
        var services = new HashMap<String, String>();
        var assigned = virtual.assign(visible.keySet());
        visible.forEach((name, service) -> {
            var address = assigned.get(name);
            if (address != null) {
                services.put(address, service.name());
                addresses.forEach((role, view) -> {
                    var names = hostNames(service, role, all);
                    if (!names.isEmpty()) {
                        names.forEach(known -> view.put(known, address));
                        var own = allowed.computeIfAbsent(role.value(), first -> new HashSet<>());
                        own.add(address);
                        if (opensOtherPorts(service, role)) {
                            own.add(ForwardingTable.otherPortsOf(address).toString());
                        }
                    }
                });
                for (var port : service.ports()) {
                    var added = addRoutes(address, port, routes);
                    Optional.ofNullable(port.hostsByRegion().get(region))
                            .map(hosts -> hosts.stream()
                                    .filter(ServiceAddresses.Address::isValidHost)
                                    .collect(Collectors.toSet()))
                            .ifPresent(hosts -> added.forEach(route -> near.put(route, hosts)));
                    port.queue()
                            .map(limits ->
                                    new ForwardingTable.Queue(service.name(), limits.waitSeconds(), limits.lengthMax()))
                            .ifPresent(queue -> added.forEach(route -> queues.put(route, queue)));
                }
            }
        });
        return new ServiceViews(addresses, routes, allowed, queues, near, services);
    }

    /** Returns the host names by which a role knows a service. An environment knows its copies by the originals' names too. */
    private static List<String> hostNames(ServiceAddresses service, Role role, Map<String, ServiceAddresses> all) {
        return Stream.concat(Stream.of(service.name()), service.originalId().stream())
                .filter(id -> ServiceAddresses.resolve(id, role, exact -> Optional.ofNullable(all.get(exact)))
                        .filter(found -> found.name().equals(service.name()))
                        .isPresent())
                .flatMap(id -> ServiceHostName.of(id).stream())
                .toList();
    }

    /** A service that is visible to all shows strangers only its declared ports. */
    private static boolean opensOtherPorts(ServiceAddresses service, Role role) {
        return service.ports().stream().anyMatch(ServiceAddresses.Port::otherPorts) && service.isSharedWith(role);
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

    /** Returns the part of a role's view that belongs to these virtual addresses. */
    Set<String> allowed(Role role, Collection<String> chosen) {
        var all = allowed.getOrDefault(role.value(), Set.of());
        return chosen.stream()
                .flatMap(address ->
                        Stream.of(address, ForwardingTable.otherPortsOf(address).toString()))
                .filter(all::contains)
                .collect(Collectors.toSet());
    }

    /** Returns the new routes. */
    private static List<Endpoint> addRoutes(
            String address, ServiceAddresses.Port port, Map<Endpoint, List<Endpoint>> routes) {
        var instances = port.addresses().stream()
                .map(instance -> new Endpoint(instance.host(), instance.port()))
                .toList();
        var added = new ArrayList<Endpoint>();
        port.stablePorts().forEach(stable -> added.add(new Endpoint(address, stable)));
        if (port.otherPorts()) {
            added.add(ForwardingTable.otherPortsOf(address));
        }
        added.removeIf(routes::containsKey);
        added.forEach(route -> routes.put(route, instances));
        return added;
    }
}
