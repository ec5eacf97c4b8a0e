package io.moorage.service.discovery;

import io.moorage.api.Role;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.service.engine.ServiceState;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.Networking;
import io.moorage.service.model.Routing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A workload of any kind as proxies, ingresses and certificates see it.
 *
 * @param id its ID in the catalog, which starts with a slash
 * @param workload its ID within its kind
 * @param routes those that it gets
 * @param backends finds the instances that get traffic, which takes time in proportion to them
 */
record CatalogEntry(
        String id,
        String kind,
        String workload,
        Role role,
        Networking networking,
        Routing routing,
        List<Route> routes,
        Supplier<Backends> backends) {
    /** The addresses of a workload's ports. */
    interface Backends {
        List<Backend> ofPort(int index);
    }

    /**
     * The address of one instance's port.
     *
     * @param key identifies the instance in the proxies' reports
     * @param release its configuration version; empty for a kind without versions
     * @param http2 whether it expects HTTP/2, which an update may change together with the program
     * @param canary whether it belongs to an update that has not been promoted
     */
    record Backend(String key, String host, int port, String release, boolean http2, boolean canary) {}

    static CatalogEntry of(ServiceState state, App app) {
        return of(state, app, () -> InstanceAddress.of(state, app, Instance::serves));
    }

    static CatalogEntry of(ServiceState state, App app, Supplier<List<InstanceAddress>> serving) {
        var definition = app.definition();
        return new CatalogEntry(
                app.id().value(),
                definition.isPod() ? "pod" : "service",
                app.id().value(),
                definition.roles().role(),
                state.routes().networking(app),
                definition.routing(),
                state.routes().published(app),
                () -> backends(state, app, serving.get()));
    }

    /** Returns the indexes of the TCP and UDP ports that proxies serve. */
    IntStream ports() {
        return IntStream.concat(networking.served(), networking.servedOverUdp());
    }

    List<Route> routes(int port) {
        return routes.stream().filter(route -> route.port() == port).toList();
    }

    /**
     * If no instance works, the proxy tries the unreachable ones: only the master may have lost them. Other strategies keep them so
     * long that another task could get their address.
     */
    private static Backends backends(ServiceState state, App app, List<InstanceAddress> serving) {
        var instances = serving.isEmpty() && app.definition().replacesUnreachableAtOnce()
                ? InstanceAddress.of(state, app, Instance::workedUntilUnreachable)
                : serving;
        var step = state.stepOf(app.id());
        boolean unpromoted = step.filter(Deployment.Step::canary).isPresent();
        var earlier = step.flatMap(Deployment.Step::from).flatMap(from -> state.version(app.id(), from));
        var ports = app.definition().networking().ports();
        return index -> {
            var backends = new ArrayList<Backend>();
            for (var address : instances) {
                var instance = address.instance();
                // An instance outlasts a change of only the proxy's settings, so its last definition applies.
                var last = Stream.concat(Stream.of(app), earlier.stream())
                        .filter(version -> version.matches(instance))
                        .map(App::definition)
                        .findFirst()
                        .orElse(address.launched());
                address.serving(ports.get(index), index)
                        .ifPresent(endpoint -> backends.add(new Backend(
                                InstanceAddress.key(instance),
                                endpoint.host(),
                                endpoint.number(),
                                instance.configVersion().toString(),
                                last.networking().ports().stream()
                                        .skip(address.endpoints().indexOf(endpoint))
                                        .limit(1)
                                        .anyMatch(own -> own.exposure().proxy().http2()),
                                unpromoted && app.matches(instance))));
            }
            return backends;
        };
    }
}
