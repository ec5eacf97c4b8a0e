package io.moorage.discovery.traefik;

import io.moorage.discovery.catalog.Service;
import io.moorage.discovery.catalog.Service.HostRoute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The ports that an ingress serves. Of several claims to a route or a service port, that of the first app wins.
 *
 * @param tls the port that asks for each host name's certificate; a secret comes before ACME
 */
record RouteTable(List<Target> targets, Map<String, TlsClaim> tls) {
    static final RouteTable NONE = new RouteTable(List.of(), Map.of());

    /** The masters validate labels. These only make sure that no text can leave its place in a rule. */
    private static final Pattern HOST = Pattern.compile("[a-z0-9_.-]*[a-z0-9_-]");

    private static final Pattern PATH = Pattern.compile("(/[\\w.~:@+=/-]*)?");

    /** One port, with the routes that it won. The service port is 0 unless it won that and the ingress opens it. */
    record Target(String app, Service.Port port, List<HostRoute> routes, int servicePort) {
        boolean servesHttp() {
            return !routes.isEmpty() || port.http();
        }

        boolean servesTcp() {
            return servicePort != 0 && !port.http();
        }
    }

    record TlsClaim(String app, String role, List<String> grantedHosts, boolean acme) {}

    static RouteTable of(List<Service> services, IngressSettings settings) {
        var targets = new ArrayList<Target>();
        var tls = new HashMap<String, TlsClaim>();
        var taken = new HashSet<String>();
        var freePorts = new HashSet<>(settings.servicePorts());
        for (var service : services) {
            for (var port : service.ports()) {
                if (!port.isInGroups(settings.groups())) {
                    continue;
                }
                var routes = new ArrayList<HostRoute>();
                for (var route :
                        port.allRoutes().stream().filter(RouteTable::isSafe).toList()) {
                    if (taken.add(route.host() + route.path())) {
                        routes.add(route);
                    }
                    if ((port.acme() && settings.hasAcme())
                            || !route.tlsSecret().isEmpty()) {
                        var claim = new TlsClaim(
                                service.id(),
                                service.role(),
                                service.grantedHosts(),
                                route.tlsSecret().isEmpty());
                        tls.merge(route.host(), claim, (first, next) -> first.acme() && !next.acme() ? next : first);
                    }
                }
                int servicePort =
                        port.opensServicePort() && freePorts.remove(port.servicePort()) ? port.servicePort() : 0;
                if (servicePort != 0 || !routes.isEmpty()) {
                    targets.add(new Target(service.id(), port, routes, servicePort));
                }
            }
        }
        return new RouteTable(targets, tls);
    }

    /** Returns the host names whose certificates come from ACME, or else those whose certificates are in secrets. */
    Set<String> tlsHosts(boolean acme) {
        return tls.entrySet().stream()
                .filter(host -> host.getValue().acme() == acme)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the host names for which no port asks for a certificate. */
    Set<String> otherHosts() {
        return targets.stream()
                .flatMap(target -> target.routes().stream())
                .map(HostRoute::host)
                .filter(host -> !tls.containsKey(host))
                .collect(Collectors.toSet());
    }

    private static boolean isSafe(HostRoute route) {
        return HOST.matcher(route.host()).matches()
                && PATH.matcher(route.path()).matches()
                && PATH.matcher(route.strip()).matches();
    }
}
