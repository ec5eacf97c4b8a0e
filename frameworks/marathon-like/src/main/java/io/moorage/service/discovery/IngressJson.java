package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.tenancy.Requester;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.service.model.Exposure;
import io.moorage.service.model.Networking;
import io.moorage.service.model.Routing;
import io.moorage.workload.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes what one workload publishes through Traefik, and its public URLs.
 *
 * <p>A proxy requests this form with {@code view=ingress}. While a response has {@code needsDescription}, the proxy may
 * repeat its registration with {@code httpPort}, {@code httpsPort} and {@code groups}, which determine the URLs.
 */
final class IngressJson {
    private final CatalogEntry entry;
    private final Networking networking;
    private final Routing routing;
    private final List<Route> routes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> granted;

    IngressJson(CatalogEntry entry, Requester caller) {
        this.entry = entry;
        networking = entry.networking();
        routing = entry.routing();
        var rules = caller.rules(entry.role());
        granted = rules.map(own -> own.lists().getOrDefault("proxy_hosts", List.of()))
                .orElse(List.of("*"));
        for (var route : entry.routes()) {
            // Traefik would read a wildcard or a final dot as a match for other host names.
            if (!RoutedWorkload.Route.isValidHost(route.host())) {
                problems.add("Traefik does not serve '%.253s'. Use a host name without a wildcard, port or final dot."
                        .formatted(route.host()));
            } else if (rules.isPresent() && !rules.get().allowsProxyHost(route.host())) {
                problems.add("Traefik does not serve '%s': the launch policy rule 'proxy_hosts' does not allow it."
                        .formatted(route.host()));
            } else {
                routes.add(route);
            }
        }
    }

    /** A port with an invalid setting keeps its routes without instances, so that no other route gets its requests. */
    ObjectNode write() {
        var json =
                JsonText.object().put("id", entry.id()).put("role", entry.role().value());
        var grants = json.putArray("grantedHosts");
        if (routes.stream().anyMatch(route -> !route.tlsSecret().isEmpty())) {
            granted.forEach(grants::add);
        }
        var ports = json.putArray("ports");
        var instances = entry.backends().get();
        for (int index : published()) {
            boolean valid = problems(index).isEmpty();
            var own = valid ? proxy(index) : Exposure.Proxy.plain(false);
            var port = ports.addObject()
                    .put("index", index)
                    .put("servicePort", networking.traefikPort(index))
                    .put("http", proxy(index).http())
                    .put("http2", own.http2())
                    .put("sticky", own.sticky())
                    .put("acme", proxy(index).acme())
                    .put("login", own.login());
            own.allow().forEach(port.putArray("allowed")::add);
            proxy(index).groups().forEach(port.putArray("groups")::add);
            CatalogJson.writeRoutes(port.putArray("routes"), routes(index));
            var backends = port.putArray("backends");
            if (valid) {
                instances
                        .ofPort(index)
                        .forEach(backend -> backend.addTo(backends).put("weight", backend.weight()));
            }
        }
        return json;
    }

    /** Returns the URL of each route at each of these proxies that serves it. */
    List<String> urls(List<Proxies.Frontend> frontends) {
        var urls = new ArrayList<String>();
        for (var frontend : frontends) {
            var served = frontend.traefik() ? routes : entry.routes();
            var open = networking
                    .served()
                    .filter(index -> serves(frontend, index))
                    .boxed()
                    .toList();
            var secure = served.stream()
                    .filter(route -> !route.tlsSecret().isEmpty()
                            || (frontend.traefik() && proxy(route.port()).acme())
                            || (frontend.automaticCertificates() && AutomaticHosts.wants(entry, route)))
                    .map(Route::host)
                    .collect(Collectors.toSet());
            for (var route : served) {
                if (open.contains(route.port())) {
                    urls.add(frontend.url(route.host(), secure.contains(route.host())) + route.path());
                }
            }
        }
        return urls.stream().distinct().toList();
    }

    /** Returns the service ports that one of these proxies opens. */
    List<Integer> openPorts(List<Proxies.Frontend> frontends) {
        return IntStream.concat(networking.served(), networking.servedOverUdp())
                .filter(index -> frontends.stream()
                        .filter(frontend -> networking.ports().get(index).isServed() || !frontend.traefik())
                        .filter(frontend -> serves(frontend, index) && frontend.mayOpen(networking.proxyPort(index)))
                        .anyMatch(frontend ->
                                (frontend.traefik() ? networking.traefikPort(index) : networking.proxyPort(index))
                                        != 0))
                .mapToObj(networking::proxyPort)
                .distinct()
                .toList();
    }

    private boolean serves(Proxies.Frontend frontend, int index) {
        return frontend.serves(proxy(index).groups())
                && (frontend.traefik() || networking.exposure(index).isEnforcedByProxy(frontend.addressLists()));
    }

    /** Returns the settings that have no effect, and the problems that these proxies report. */
    List<String> warnings(List<Proxies.Frontend> frontends, boolean followsRequests) {
        var traefiks = frontends.stream()
                .filter(frontend -> frontend.traefik()
                        && networking
                                .served()
                                .anyMatch(index -> frontend.serves(proxy(index).groups())))
                .toList();
        if (traefiks.isEmpty()) {
            var warnings = new ArrayList<>(routing.proxyWarnings());
            networking
                    .served()
                    .filter(index -> !proxy(index).allow().isEmpty()
                            && networking.exposure(index).isEnforcedByProxy(true))
                    .filter(index -> frontends.stream()
                            .anyMatch(frontend -> !frontend.addressLists()
                                    && frontend.serves(proxy(index).groups())))
                    .forEach(index -> warnings.add(
                            "A running proxy does not serve port %d, because it cannot enforce address lists. Upgrade it."
                                    .formatted(index)));
            return warnings;
        }
        var warnings = new ArrayList<>(routing.traefikWarnings());
        warnings.addAll(problems);
        if (routing.canaryPercent().isPresent() && followsRequests) {
            warnings.add("The canaries' percentage has no effect: each request goes to the least busy instance.");
        }
        for (int index : published()) {
            problems(index)
                    .forEach(problem ->
                            warnings.add("Traefik sends no traffic to port %d. %s".formatted(index, problem)));
        }
        traefiks.forEach(frontend -> warnings.addAll(frontend.problems(entry.id())));
        return warnings.stream().distinct().toList();
    }

    private List<Integer> published() {
        return networking
                .served()
                .filter(index ->
                        networking.traefikPort(index) != 0 || !routes(index).isEmpty())
                .boxed()
                .toList();
    }

    private Exposure.Proxy proxy(int index) {
        return networking.exposure(index).proxy();
    }

    /** Returns why Traefik must send no traffic to a port. */
    private List<String> problems(int index) {
        var messages = new ArrayList<>(networking.exposure(index).problems().messages());
        if (!proxy(index).login().isEmpty() && !proxy(index).http() && networking.traefikPort(index) != 0) {
            messages.add("Its login needs the mode 'http'.");
        }
        return messages;
    }

    private List<Route> routes(int index) {
        return routes.stream().filter(route -> route.port() == index).toList();
    }
}
