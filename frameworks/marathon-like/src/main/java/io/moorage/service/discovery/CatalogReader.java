package io.moorage.service.discovery;

import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.tenancy.Requester;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.service.model.Networking;
import io.moorage.workload.http.Call;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the ports and routes that a client of the catalog gets. It never gets a port whose restriction it does not enforce.
 *
 * @param traefik whether it is {@code moor ingress}, which gets only the TCP ports that the user has made public
 * @param tasks whether it gets the instances as DNS publishes them, which a proxy does not need
 * @param groups the proxy groups of which it gets the ports; empty for all
 */
record CatalogReader(boolean addressLists, boolean logins, boolean traefik, boolean tasks, Set<String> groups) {
    static final CatalogReader PROXY = new CatalogReader(true, true, false);
    static final CatalogReader TRAEFIK = new CatalogReader(true, true, true);

    CatalogReader(boolean addressLists, boolean logins, boolean traefik) {
        this(addressLists, logins, traefik, true, Set.of());
    }

    static CatalogReader of(Call call) {
        boolean traefik = call.parameter("view").equals(Optional.of("ingress"));
        return new CatalogReader(
                traefik || call.flag("addressLists", false),
                traefik || call.flag("logins", false),
                traefik,
                call.flag("tasks", true),
                call.parameter("groups").filter(text -> !text.isEmpty()).stream()
                        .flatMap(text -> Stream.of(text.split(",", -1)))
                        .collect(Collectors.toSet()));
    }

    boolean gets(CatalogEntry entry, int index, Requester caller) {
        var networking = entry.networking();
        var own = networking.ports().get(index).exposure().proxy().groups();
        return enforces(networking, index)
                && (groups.isEmpty() || own.stream().anyMatch(groups::contains))
                && (!traefik
                        || (networking.ports().get(index).isServed()
                                && (servicePort(networking, index) != 0
                                        || !routes(entry, index, caller).isEmpty())));
    }

    boolean enforces(Networking networking, int index) {
        var exposure = networking.exposure(index);
        return (addressLists || exposure.proxy().allow().isEmpty())
                && (logins
                        || (exposure.proxy().login().isEmpty()
                                && !exposure.problems().unenforceable()));
    }

    /** Returns the port that it opens; 0 for none. */
    int servicePort(Networking networking, int index) {
        if (networking.exposure(index).proxy().hasLoginWithoutHttp()) {
            return 0;
        }
        return traefik ? networking.traefikPort(index) : networking.proxyPort(index);
    }

    List<Route> routes(CatalogEntry entry, int index, Requester caller) {
        return entry.routes(index).stream()
                .filter(route -> problem(entry, route, caller).isEmpty())
                .toList();
    }

    /** Returns why it does not get a route. Traefik would read a wildcard or a final dot as a match for other host names. */
    Optional<String> problem(CatalogEntry entry, Route route, Requester caller) {
        if (!traefik) {
            return Optional.empty();
        }
        if (!RoutedWorkload.Route.isValidHost(route.host())) {
            return Optional.of("Traefik does not serve '%.253s'. Use a host name without a wildcard, port or final dot."
                    .formatted(route.host()));
        }
        return caller.rules(entry.role())
                .filter(rules -> !rules.allowsProxyHost(route.host()))
                .map(rules -> "Traefik does not serve '%s': the launch policy rule 'proxy_hosts' does not allow it."
                        .formatted(route.host()));
    }
}
