package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.Requester;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.service.engine.ServiceState;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.model.IngressLabels;
import io.moorage.service.model.ProxyLabels;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.LoadBalancerLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes what one app publishes through Traefik, and its public URLs. Only validated label values are written.
 *
 * <p>A proxy requests this form with {@code view=ingress}. While a response has {@code needsDescription}, the proxy may
 * repeat its registration with {@code httpPort}, {@code httpsPort} and {@code groups}, which determine the URLs.
 */
final class IngressJson {
    /** Traefik would read a wildcard or a final dot as a match for other host names. */
    private static final Pattern HOST = Pattern.compile("(?=.{1,253}$)[a-z0-9_-]{1,63}(\\.[a-z0-9_-]{1,63})*");

    private final ServiceState state;
    private final App app;
    private final ProxyLabels labels;
    private final IngressLabels options;
    private final List<Route> routes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> granted;

    IngressJson(ServiceState state, App app, Requester caller) {
        this.state = state;
        this.app = app;
        labels = new ProxyLabels(app.definition());
        options = new IngressLabels(labels.labels());
        var rules = caller.rules(app.definition().roles().role());
        granted = rules.map(own -> own.lists().getOrDefault("proxy_hosts", List.of()))
                .orElse(List.of("*"));
        for (var route : state.routes().published(app)) {
            if (!HOST.matcher(route.host()).matches()) {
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

    /** A port with an invalid label keeps its routes without instances, so that no other route gets its requests. */
    ObjectNode write() {
        var json = JsonText.object()
                .put("id", app.id().value())
                .put("role", app.definition().roles().role().value());
        var grants = json.putArray("grantedHosts");
        if (routes.stream().anyMatch(route -> !route.tlsSecret().isEmpty())) {
            granted.forEach(grants::add);
        }
        var ports = json.putArray("ports");
        var instances = CatalogJson.backends(state, app);
        var weights = weights(instances);
        for (int index : published()) {
            var own = options(index);
            var port = ports.addObject()
                    .put("index", index)
                    .put("servicePort", explicitPort(index))
                    .put("http", labels.http(index))
                    .put("http2", own.http2())
                    .put("sticky", own.sticky())
                    .put("acme", options.acme(index))
                    .put("login", own.login());
            own.allowed().forEach(port.putArray("allowed")::add);
            labels.groups(index).forEach(port.putArray("groups")::add);
            CatalogJson.writeRoutes(port.putArray("routes"), routes(index));
            var backends = port.putArray("backends");
            for (var address : own.problems().isEmpty() ? instances : List.<InstanceAddress>of()) {
                address.serving(app.definition().networking().ports().get(index), index)
                        .ifPresent(endpoint -> CatalogJson.writeBackend(backends.addObject(), address, endpoint)
                                .put("weight", weights.applyAsLong(address)));
            }
        }
        return json;
    }

    /** Returns the URL of each route at each of these proxies that serves it. */
    List<String> urls(List<Proxies.Frontend> frontends) {
        var urls = new ArrayList<String>();
        for (var frontend : frontends) {
            var served = frontend.traefik() ? routes : state.routes().published(app);
            var open = labels.served()
                    .filter(index -> serves(frontend, index))
                    .boxed()
                    .toList();
            var secure = served.stream()
                    .filter(route -> !route.tlsSecret().isEmpty()
                            || (frontend.traefik() && options.acme(route.port()))
                            || (frontend.automaticCertificates() && AutomaticHosts.wants(app, route)))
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
        return IntStream.concat(labels.served(), labels.servedOverUdp())
                .filter(index -> frontends.stream()
                        .filter(frontend -> labels.enabled(index) || !frontend.traefik())
                        .filter(frontend -> serves(frontend, index) && frontend.mayOpen(labels.servicePort(index)))
                        .anyMatch(frontend ->
                                (frontend.traefik() ? explicitPort(index) : labels.servicePort(index)) != 0))
                .mapToObj(labels::servicePort)
                .distinct()
                .toList();
    }

    private boolean serves(Proxies.Frontend frontend, int index) {
        return frontend.serves(labels.groups(index))
                && (frontend.traefik()
                        || CatalogJson.serves(
                                new LoadBalancerLabels(options.labels()), index, frontend.addressLists()));
    }

    /** Returns the labels that have no effect, and the problems that these proxies report. */
    List<String> warnings(List<Proxies.Frontend> frontends) {
        var traefiks = frontends.stream()
                .filter(frontend ->
                        frontend.traefik() && labels.served().anyMatch(index -> frontend.serves(labels.groups(index))))
                .toList();
        if (traefiks.isEmpty()) {
            var access = new LoadBalancerLabels(options.labels());
            var warnings = new ArrayList<>(access.warnings());
            labels.served()
                    .filter(index -> access.restrict(index) && !access.unenforceable(index))
                    .filter(index -> frontends.stream()
                            .anyMatch(frontend -> !frontend.addressLists() && frontend.serves(labels.groups(index))))
                    .forEach(index -> warnings.add(
                            "A running proxy does not serve port %d, because it cannot enforce address lists. Upgrade it."
                                    .formatted(index)));
            if (!options.needingTraefik().isEmpty()) {
                warnings.add("These labels need Traefik, but no 'moor ingress' serves the app: %s."
                        .formatted(String.join(", ", options.needingTraefik())));
            }
            return warnings;
        }
        var warnings = new ArrayList<>(options.others().warnings());
        warnings.addAll(problems);
        warnings.addAll(options.problems());
        if (options.canaryPercent().isPresent()
                && app.definition().requestScale().isPresent()) {
            warnings.add("The canaries' percentage has no effect: each request goes to the least busy instance.");
        }
        for (int index : published()) {
            options(index)
                    .problems()
                    .forEach(problem ->
                            warnings.add("Traefik sends no traffic to port %d. %s".formatted(index, problem)));
        }
        traefiks.forEach(frontend -> warnings.addAll(frontend.problems(app.id().value())));
        return warnings.stream().distinct().toList();
    }

    private List<Integer> published() {
        return labels.served()
                .filter(index -> explicitPort(index) != 0 || !routes(index).isEmpty())
                .boxed()
                .toList();
    }

    /** Returns 0 for a service port that may have been assigned, unless a label publishes it. */
    private int explicitPort(int index) {
        return labels.publishesServicePort(index) ? labels.servicePort(index) : 0;
    }

    private IngressLabels.Port options(int index) {
        return options.port(index, labels.http(index) || explicitPort(index) == 0);
    }

    private List<Route> routes(int index) {
        return routes.stream().filter(route -> route.port() == index).toList();
    }

    /** Gives the canaries together their share, until they are promoted. */
    private ToLongFunction<InstanceAddress> weights(List<InstanceAddress> instances) {
        var percent = options.canaryPercent();
        long canaries = instances.stream()
                .filter(address -> app.matches(address.instance()))
                .count();
        long others = instances.size() - canaries;
        var step = state.stepOf(app.id());
        if (percent.isEmpty() || step.filter(Deployment.Step::canary).isEmpty() || canaries == 0 || others == 0) {
            return address -> 1;
        }
        return address ->
                app.matches(address.instance()) ? percent.getAsInt() * others : (100 - percent.getAsInt()) * canaries;
    }
}
