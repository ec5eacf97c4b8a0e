package io.moorage.service.discovery;

import io.moorage.service.engine.ServiceState;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Networking;
import io.moorage.workload.spec.NetworkSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Where an instance listens.
 *
 * @param launched the definition with which it was launched, whose ports may differ from the current ones
 */
record InstanceAddress(Instance instance, AppDefinition launched, List<Endpoint> endpoints) {
    /**
     * One port of an instance.
     *
     * @param host with {@code number}, the address for clients outside the instance's network, if it has one
     * @param ownNumber the port at the instance's own IP address
     */
    record Endpoint(Networking.Port port, String host, int number, int ownNumber) {}

    static List<InstanceAddress> of(ServiceState state, App app, Predicate<Instance> wanted) {
        var versions = new HashMap<>(Map.of(app.configVersion(), app));
        return state.instances(app.id()).stream()
                .filter(wanted)
                .map(instance -> {
                    var launched = versions.computeIfAbsent(
                                    instance.configVersion(),
                                    old -> state.version(app.id(), instance.version())
                                            .orElse(app))
                            .definition();
                    return new InstanceAddress(instance, launched, endpoints(instance.place(), launched.networking()));
                })
                .toList();
    }

    static InstanceAddress of(ServiceState state, App app, Instance instance) {
        var launched = state.launched(instance).orElse(app).definition();
        return new InstanceAddress(instance, launched, endpoints(instance.place(), launched.networking()));
    }

    /** Returns a short name of an instance for proxies' reports. A collision only delays a kill. */
    static String key(Instance instance) {
        return Integer.toHexString(instance.taskId().value().hashCode());
    }

    /** Finds the endpoint that serves a port of the current definition: by name, service port or position. */
    Optional<Endpoint> serving(Networking.Port port, int index) {
        return first(own -> own.name().isPresent() && own.name().equals(port.name()))
                .or(() -> first(own -> own.servicePort() != 0
                        && own.servicePort() == port.servicePort()
                        && own.protocol().contains("tcp") == port.protocol().contains("tcp")))
                .or(() -> endpoints.stream().skip(index).findFirst());
    }

    private Optional<Endpoint> first(Predicate<Networking.Port> wanted) {
        return endpoints.stream()
                .filter(endpoint -> wanted.test(endpoint.port()))
                .findFirst();
    }

    private static List<Endpoint> endpoints(Instance.Place place, Networking networking) {
        var endpoints = new ArrayList<Endpoint>();
        var hostPorts = place.ports().iterator();
        for (var port : networking.ports()) {
            if (port.hostPort() == Networking.UNPUBLISHED) {
                int inside = port.inside(Networking.UNPUBLISHED);
                endpoints.add(new Endpoint(port, place.ip(), inside, inside));
            } else if (hostPorts.hasNext()) {
                int number = hostPorts.next();
                endpoints.add(
                        networking.mode() == NetworkSpec.Mode.NAMED
                                ? new Endpoint(port, place.host(), number, port.inside(number))
                                : new Endpoint(port, place.ip(), number, number));
            }
        }
        return endpoints;
    }
}
