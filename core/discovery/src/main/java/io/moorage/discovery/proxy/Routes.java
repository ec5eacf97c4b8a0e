package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The service behind each host name, path and service port. Of several claims, the first wins.
 *
 * @param keys the keys of all instances that may receive traffic
 * @param warnings one for each claim that lost, and for each login that cannot be read
 */
record Routes(
        Map<String, Site> byHost,
        Map<Integer, Route> byPort,
        Map<Integer, Route> byUdpPort,
        Set<String> keys,
        Set<String> warnings) {
    static final Routes NONE = new Routes(Map.of(), Map.of(), Map.of(), Set.of(), Set.of());

    /** One port of a service, with the turns of its instances. */
    static final class Route {
        final String service;
        final Service.Port port;
        final Scale scale;
        final Optional<Login> login;
        final Rotation instances;
        /** Set by {@link RequestCounts} at the first request. */
        volatile @Nullable WorkloadCounts counts;

        private final Networks allowed;

        Route(String service, Service.Port port) {
            this(service, port, Scale.NONE);
        }

        Route(String service, Service.Port port, Scale scale) {
            this.scale = scale;
            this.service = service;
            this.port = port;
            allowed = allowed(port);
            login = Optional.of(port.login()).filter(text -> !text.isEmpty()).map(Login::parse);
            instances = new Rotation(port);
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
            return login.equals(later.login)
                    && (service.equals(later.service) || port.allowed().equals(later.port.allowed()));
        }

        Optional<Service.Backend> next(Predicate<Service.Backend> usable) {
            return instances.all.next(usable);
        }
    }

    static Routes of(List<Service> services, ProxyConfig config) {
        var routes = new Routes(new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashSet<>(), new HashSet<>());
        for (var service : services) {
            for (var port : service.ports()) {
                if (port.isInGroups(config.groups())) {
                    var route = new Route(service.id(), port, service.scale());
                    port.backends().forEach(backend -> routes.keys.add(backend.key()));
                    if (route.login.filter(login -> !login.isReadable()).isPresent()) {
                        routes.warnings.add(
                                "Cannot check the passwords for '%s': a read-only token does not get their hash. Use an ingress credential."
                                        .formatted(service.id()));
                    }
                    port.allRoutes().forEach(rule -> routes.claim(rule, route));
                    if (port.opensServicePort() && config.servicePorts().test(port.servicePort())) {
                        routes.claim(routes.byPort, "", route);
                    }
                }
            }
            for (var port : service.udpPorts()) {
                if (port.isInGroups(config.groups())
                        && port.login().isEmpty()
                        && config.servicePorts().test(port.servicePort())) {
                    routes.claim(routes.byUdpPort, "/udp", new Route(service.id(), port));
                }
            }
        }
        return routes;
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
        return tcpRoutes().filter(selected).map(route -> route.service).collect(Collectors.toSet());
    }

    Set<Login> logins() {
        return tcpRoutes().flatMap(route -> route.login.stream()).collect(Collectors.toSet());
    }

    private Stream<Route> tcpRoutes() {
        return Stream.concat(byPort.values().stream(), byHost.values().stream().flatMap(Site::routes));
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
        warnings.add("Cannot serve '%s' at '%s': '%s' uses that address. Change one of them."
                .formatted(loser.service, address, holder.service));
    }
}
