package io.moorage.service.discovery;

import io.moorage.api.tenancy.Requester;
import io.moorage.service.discovery.Proxies.Frontend;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.service.model.Exposure;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the running proxies serve one workload, and why they do not.
 *
 * <p>While a response of the catalog has {@code needsDescription}, a proxy may repeat its registration with {@code httpPort},
 * {@code httpsPort} and {@code groups}, which determine the URLs.
 */
record PublicAddresses(CatalogEntry entry, List<Frontend> frontends, Requester caller) {
    /** Returns the URL of each route at each proxy that serves it. */
    List<String> urls() {
        var urls = new LinkedHashSet<String>();
        for (var frontend : frontends) {
            var secure = entry.routes().stream()
                    .filter(route -> hasCertificate(frontend, route))
                    .map(Route::host)
                    .collect(Collectors.toSet());
            routes(frontend)
                    .forEach(route ->
                            urls.add(frontend.url(route.host(), secure.contains(route.host())) + route.path()));
        }
        return List.copyOf(urls);
    }

    /** Returns the service ports that a proxy opens. */
    List<Integer> openPorts() {
        return entry.ports()
                .boxed()
                .flatMap(index -> frontends.stream()
                        .filter(frontend -> serves(frontend, index))
                        .flatMap(frontend -> Stream.of(frontend.reader().servicePort(entry.networking(), index))
                                .filter(number -> number != 0 && frontend.mayOpen(number))))
                .distinct()
                .toList();
    }

    /** Returns the settings that have no effect, and the problems that the proxies report. */
    List<String> warnings() {
        var warnings = new LinkedHashSet<>(entry.routing().warnings());
        entry.ports().forEach(index -> warnings.addAll(warnings(index)));
        for (var frontend : frontends) {
            routes(frontend)
                    .filter(route -> proxy(route.port()).acme() && !hasCertificate(frontend, route))
                    .forEach(route -> warnings.add(missingCertificate(route)));
            warnings.addAll(frontend.problems(entry.id()));
        }
        return List.copyOf(warnings);
    }

    private List<String> warnings(int index) {
        var networking = entry.networking();
        var problems = networking.exposure(index).problems();
        var warnings = new ArrayList<String>();
        problems.messages()
                .forEach(message -> warnings.add(
                        problems.unenforceable() ? "Port %d gets no traffic. %s".formatted(index, message) : message));
        if (proxy(index).hasLoginWithoutHttp() && networking.proxyPort(index) != 0) {
            warnings.add("The proxies do not open port %d, because a login needs the mode 'http'."
                    .formatted(networking.proxyPort(index)));
        }
        for (var frontend : frontends) {
            if (frontend.serves(proxy(index).groups()) && !problems.unenforceable()) {
                entry.routes(index).stream()
                        .flatMap(route -> frontend.reader().problem(entry, route, caller).stream())
                        .forEach(warnings::add);
                if (!frontend.reader().enforces(networking, index)) {
                    warnings.add("A running proxy does not serve port %d, because it cannot enforce %s. Upgrade it."
                            .formatted(index, proxy(index).login().isEmpty() ? "address lists" : "logins"));
                }
            }
        }
        return warnings;
    }

    private String missingCertificate(Route route) {
        return "Cannot order a certificate for '%.253s': %s"
                .formatted(
                        route.host(),
                        AutomaticHosts.wants(entry, route)
                                ? "the masters have no ACME service. Ask an operator to run 'moor settings set acme-directory=URL'."
                                : "automatic certificates are off for it. Use a public host name without MOORAGE_AUTO_HTTPS=false, or set 'proxy.certificate'.");
    }

    private boolean hasCertificate(Frontend frontend, Route route) {
        return !route.tlsSecret().isEmpty()
                || (frontend.ownAcme() && proxy(route.port()).acme())
                || (frontend.automaticCertificates() && AutomaticHosts.wants(entry, route));
    }

    private Stream<Route> routes(Frontend frontend) {
        return entry.ports()
                .filter(index -> serves(frontend, index))
                .boxed()
                .flatMap(index -> frontend.reader().routes(entry, index, caller).stream());
    }

    private boolean serves(Frontend frontend, int index) {
        return frontend.serves(proxy(index).groups())
                && frontend.reader().gets(entry, index, caller)
                && !entry.networking().exposure(index).problems().unenforceable();
    }

    private Exposure.Proxy proxy(int index) {
        return entry.networking().exposure(index).proxy();
    }
}
