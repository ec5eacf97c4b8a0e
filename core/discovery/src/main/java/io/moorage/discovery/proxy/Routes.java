package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import java.net.InetAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The service behind each host name, path and service port. Of several claims, the first wins.
 *
 * @param keys the keys of all instances that may receive traffic
 * @param conflicts a warning for each claim that lost
 */
record Routes(
        Map<String, Site> byHost,
        Map<Integer, Route> byPort,
        Map<Integer, Route> byUdpPort,
        Set<String> keys,
        Set<String> conflicts) {
    static final Routes NONE = new Routes(Map.of(), Map.of(), Map.of(), Set.of(), Set.of());

    /** One port of a service, with its position in the round robin, which the {@link Balancer}'s lock guards. */
    static final class Route {
        final String service;
        final Service.Port port;
        final Scale scale;
        /** Set by {@link RequestCounts} at the first request. */
        volatile @Nullable WorkloadCounts counts;

        private final Networks allowed;
        // Routes are rebuilt at every change, which must not favour the first instance.
        private int next = ThreadLocalRandom.current().nextInt();

        Route(String service, Service.Port port) {
            this(service, port, Scale.NONE);
        }

        Route(String service, Service.Port port, Scale scale) {
            this.scale = scale;
            this.service = service;
            this.port = port;
            allowed = allowed(port);
        }

        /** The masters validate the list. One that this version cannot read allows no client. */
        private static Networks allowed(Service.Port port) {
            try {
                return Networks.parse(port.allowed());
            } catch (IllegalArgumentException e) {
                return Networks.NONE;
            }
        }

        /** @param client asked only if the port has an address list; empty if the address is unknown */
        boolean allows(Supplier<Optional<InetAddress>> client) {
            return port.allowed().isEmpty()
                    || client.get().filter(allowed::contains).isPresent();
        }

        /** Returns whether a request that this route has allowed may continue on a later one. */
        boolean mayPassRequestsTo(Route later) {
            return service.equals(later.service) || port.allowed().equals(later.port.allowed());
        }

        Optional<Service.Backend> next(Predicate<Service.Backend> usable) {
            var backends = port.backends();
            for (int i = 0; i < backends.size(); i++) {
                var backend = backends.get(Math.floorMod(next++, backends.size()));
                if (usable.test(backend)) {
                    return Optional.of(backend);
                }
            }
            return Optional.empty();
        }
    }

    static Routes of(List<Service> services, ProxyConfig config) {
        var routes = new Routes(new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashSet<>(), new HashSet<>());
        for (var service : services) {
            for (var port : service.ports()) {
                if (isInGroups(port, config)) {
                    var route = new Route(service.id(), port, service.scale());
                    port.backends().forEach(backend -> routes.keys.add(backend.key()));
                    port.allRoutes().forEach(rule -> routes.claim(rule, route));
                    if (port.servicePort() != 0 && config.servicePorts().test(port.servicePort())) {
                        routes.claim(routes.byPort, "", route);
                    }
                }
            }
            for (var port : service.udpPorts()) {
                if (isInGroups(port, config) && config.servicePorts().test(port.servicePort())) {
                    routes.claim(routes.byUdpPort, "/udp", new Route(service.id(), port));
                }
            }
        }
        return routes;
    }

    private static boolean isInGroups(Service.Port port, ProxyConfig config) {
        return config.groups().isEmpty() || !Collections.disjoint(config.groups(), port.groups());
    }

    /** Returns the IDs of the services that get requests or TCP connections. */
    Set<String> services() {
        return services(route -> true);
    }

    /** Returns the IDs of the services that follow their requests. */
    Set<String> scaledServices() {
        return services(route -> route.scale.followsRequests());
    }

    private Set<String> services(Predicate<Route> selected) {
        return Stream.concat(byPort.values().stream(), byHost.values().stream().flatMap(Site::routes))
                .filter(selected)
                .map(route -> route.service)
                .collect(Collectors.toSet());
    }

    /** Returns the host names for which an app names a certificate. */
    Set<String> tlsHosts() {
        return byHost.entrySet().stream()
                .filter(site -> site.getValue().hasTls())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private void claim(Service.HostRoute rule, Route route) {
        byHost.computeIfAbsent(rule.host(), host -> new Site())
                .add(new Site.Entry(rule, route))
                .ifPresent(holder -> conflict(route, rule.host() + rule.path(), holder.route()));
    }

    private void claim(Map<Integer, Route> ports, String suffix, Route route) {
        var holder = ports.putIfAbsent(route.port.servicePort(), route);
        if (holder != null) {
            conflict(route, route.port.servicePort() + suffix, holder);
        }
    }

    private void conflict(Route loser, String address, Route holder) {
        conflicts.add("Cannot serve '%s' at '%s': '%s' uses that address. Change one of them."
                .formatted(loser.service, address, holder.service));
    }
}
