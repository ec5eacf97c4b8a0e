package io.moorage.engines.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engines.model.ClusterSpec;
import io.moorage.engines.model.Component;
import io.moorage.workload.Turn;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.route.PortRoutes;
import io.moorage.workload.route.RoutePublisher;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Publishes the routes of engines. They lead to one HTTP endpoint while its component is ready. */
public final class EngineRoutes {
    private static final String KIND = "engine";
    private static final Pattern ENDPOINT = Pattern.compile("http://\\{\\{(\\w+)_IP}}:\\{\\{(\\1_PORT_\\w+)}}(/.*)?");

    private final Clusters clusters;
    private final RoutePublisher publisher = new RoutePublisher(KIND);

    /** The component behind an endpoint, and the variable with its host port. */
    private record Target(Component component, String variable) {
        Optional<Integer> port(Map<String, String> address) {
            return Optional.ofNullable(address.get(variable)).map(ports -> Integer.valueOf(ports.split(",", -1)[0]));
        }
    }

    EngineRoutes(Clusters clusters) {
        this.clusters = clusters;
    }

    /** Validates a definition's routes, and reports their problems to it. Most engines let every client run code. */
    public static PortRoutes read(Values definition, ClusterSpec spec) {
        var routes = PortRoutes.read(definition);
        if (routes.isEmpty()) {
            if (definition.has("port")) {
                definition.invalid("port", "Has no effect without 'routes'.");
            }
        } else if (target(definition.json(), spec).isEmpty()) {
            definition.invalid(
                    "port",
                    "Must name one of the engine's HTTP endpoints, which are %s.",
                    spec.endpoints().keySet().stream()
                            .filter(name -> target(name, spec).isPresent())
                            .toList());
        } else if (routes.settings().allow().isEmpty()
                && routes.settings().login().isEmpty()
                && spec.protect().orElse(true)) {
            definition.invalid(
                    "routes",
                    "Would let every client of a proxy use the engine. Set 'proxy.allow' or 'proxy.login', or else 'protected: false'.");
        }
        return routes;
    }

    /** Returns the variable with the host port to which routes lead, if this component has it. */
    static Optional<String> variable(Cluster cluster, ClusterSpec spec, Component component) {
        return target(cluster.definition(), spec)
                .filter(target -> target.component().name().equals(component.name()))
                .map(Target::variable);
    }

    /** Returns that host port, given the variables of a task's address. */
    static Optional<Integer> hostPort(Cluster cluster, ClusterSpec spec, Map<String, String> address) {
        return target(cluster.definition(), spec).flatMap(target -> target.port(address));
    }

    private static Optional<Target> target(JsonNode definition, ClusterSpec spec) {
        return definition.path("routes").isEmpty()
                ? Optional.empty()
                : target(definition.path("port").asText(), spec);
    }

    private static Optional<Target> target(String endpoint, ClusterSpec spec) {
        var parts = ENDPOINT.matcher(spec.endpoints().getOrDefault(endpoint, ""));
        return spec.components().values().stream()
                .filter(component -> parts.matches()
                        && component.name().equalsIgnoreCase(parts.group(1))
                        && !component.scaling().scalable())
                .findFirst()
                .map(component -> new Target(component, parts.group(2)));
    }

    /** Adds an engine's URLs and the problems of its routes to its report. */
    public Workload describe(String id, Workload report) {
        return publisher.describe(id, report);
    }

    /** Handles any event. */
    public void on(SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed) {
            publisher.subscribed(clusters.all().keySet());
        } else if (event instanceof SchedulerEvent.RoutesReported reported) {
            publisher.on(reported);
        }
    }

    void settle(Turn turn, Collection<String> changed) {
        changed.forEach(publisher::changed);
        publisher.settle(
                turn, id -> clusters.find(id).filter(any -> clusters.exists(id)).flatMap(this::workload));
    }

    private Optional<RoutedWorkload> workload(Cluster cluster) {
        return target(cluster.definition(), clusters.spec(cluster)).flatMap(target -> {
            var ready = clusters.instances(cluster.id(), target.component().name()).stream()
                    .filter(task ->
                            task.ready() && Address.isValidHost(task.launch().ip()))
                    .flatMap(task -> target.port(task.launch().address()).stream()
                            .map(port -> new Address(task.launch().ip(), port)))
                    .toList();
            return PortRoutes.read(BundledFields.engine().read(cluster.definition()))
                    .toWorkload(KIND, cluster.id(), cluster.role(), ready, Optional.empty());
        });
    }
}
