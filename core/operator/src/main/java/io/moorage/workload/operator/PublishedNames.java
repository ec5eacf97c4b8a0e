package io.moorage.workload.operator;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.Turn;
import io.moorage.workload.route.RoutePublisher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The service names and routes of an operator's workloads. The framework joins their roles, as the master requires, but wants no offers. */
final class PublishedNames {
    private static final int SERVICES_PER_CALL = 100;

    private final FrameworkInfo framework;
    private final Map<String, List<ServiceAddresses>> byOwner = new TreeMap<>();
    private final Map<String, ServiceAddresses> published = new TreeMap<>();
    private final Map<String, RoutedWorkload> routed = new TreeMap<>();
    private final RoutePublisher routes;
    private Set<Role> joined = Set.of();
    private boolean subscribed;
    private boolean complete;
    private boolean changed;

    PublishedNames(FrameworkInfo framework) {
        this.framework = framework;
        routes = new RoutePublisher(framework.name());
    }

    /** Replaces the names and routes of a workload, or throws {@link IllegalArgumentException}. */
    void set(String id, OwnerRecord owner, List<OperatorOutput.Address> addresses) {
        var role = owner.role();
        var routedPorts = new ArrayList<RoutedWorkload.Port>();
        var ports = new TreeMap<String, List<ServiceAddresses.Port>>();
        for (var address : addresses) {
            var to = address.to().stream()
                    .distinct()
                    .sorted(ServiceAddresses.Address.ORDER)
                    .toList();
            ports.computeIfAbsent(
                            "/" + id + (address.name().isEmpty() ? "" : "/" + address.name()), key -> new ArrayList<>())
                    .add(new ServiceAddresses.Port("", List.of(address.port()), to));
            var given = address.routes().orElse(List.of());
            if (!given.isEmpty() && !owner.removing()) {
                var parsed = given.stream().map(PublishedNames::route).toList();
                routedPorts.add(new RoutedWorkload.Port(parsed, RoutedWorkload.Settings.DEFAULT, to));
            }
        }
        var services = ports.entrySet().stream()
                .map(service -> new ServiceAddresses(service.getKey(), role, List.of(), service.getValue()))
                .toList();
        boolean ofTeam = !owner.submitter().roles().isEmpty();
        routed.compute(
                id,
                (key, old) -> routedPorts.isEmpty()
                        ? null
                        : new RoutedWorkload(framework.name(), id, role, ofTeam, routedPorts, Optional.empty()));
        routes.changed(id);
        byOwner.compute(id, (key, old) -> services.isEmpty() ? null : services);
        changed = true;
    }

    private static RoutedWorkload.Route route(String match) {
        try {
            return RoutedWorkload.Route.parse(match, "");
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Cannot publish the route '%.300s'. %s".formatted(match, e.getMessage()), e);
        }
    }

    RoutePublisher routes() {
        return routes;
    }

    List<ServiceAddresses> of(String id) {
        return byOwner.getOrDefault(id, List.of());
    }

    void subscribed() {
        routes.subscribed(routed.keySet());
        subscribed = true;
        complete = false;
        changed = true;
        joined = Set.of();
        published.clear();
    }

    void flush(Turn turn) {
        if (!subscribed || !changed) {
            return;
        }
        changed = false;
        routes.settle(turn, id -> Optional.ofNullable(routed.get(id)));
        var wanted = new TreeMap<String, ServiceAddresses>();
        byOwner.values().forEach(services -> services.forEach(service -> wanted.putIfAbsent(service.name(), service)));
        join(turn, wanted.values());
        var removed = published.keySet().stream()
                .filter(name -> !wanted.containsKey(name))
                .toList();
        var updated = wanted.values().stream()
                .filter(service -> !service.equals(published.get(service.name())))
                .toList();
        for (int from = 0; from < updated.size(); from += SERVICES_PER_CALL) {
            var some = updated.subList(from, Math.min(from + SERVICES_PER_CALL, updated.size()));
            turn.call(new SchedulerCall.PublishAddresses(some, List.of(), false));
        }
        if (!complete || !removed.isEmpty()) {
            turn.call(new SchedulerCall.PublishAddresses(List.of(), removed, !complete));
        }
        complete = true;
        published.clear();
        published.putAll(wanted);
    }

    private void join(Turn turn, Collection<ServiceAddresses> services) {
        var roles = new TreeSet<>(Role.BY_TREE);
        roles.addAll(framework.roles());
        services.forEach(service -> roles.add(service.role()));
        if (!roles.equals(joined)) {
            joined = roles;
            turn.call(new SchedulerCall.UpdateFramework(framework.in(List.copyOf(roles))));
            turn.call(new SchedulerCall.Suppress(Set.of()));
        }
    }
}
