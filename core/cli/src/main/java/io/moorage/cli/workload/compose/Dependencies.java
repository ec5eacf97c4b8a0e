package io.moorage.cli.workload.compose;

import io.moorage.cli.workload.definition.Definition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates {@code depends_on}, and the dependencies that {@code links} and {@code volumes_from} imply. */
final class Dependencies {
    static final String COMPLETED = "service_completed_successfully";
    private static final String HEALTHY = "service_healthy";

    private record Need(Service service, Service other, Setting from) {
        boolean healthy() {
            return from.get("condition").optional().orElse("").equals(HEALTHY);
        }
    }

    private final Map<String, Service> services;
    private final List<Need> needs = new ArrayList<>();
    private final Set<String> visited = new HashSet<>();

    Dependencies(Map<String, Service> services) {
        this.services = services;
        services.values().forEach(service -> visit(service, new ArrayList<>()));
    }

    /** Writes {@code after}, and returns the services that have a definition, each behind those that it waits for. */
    List<Service> write(Pods pods) {
        var after = new HashMap<String, Set<String>>();
        for (var need : needs) {
            var service = pods.owner(need.service());
            var other = pods.owner(need.other());
            if (reachable(other.name(), after, new HashSet<>()).contains(service.name())) {
                if (need.healthy() || !other.name().equals(service.name())) {
                    need.from().warn("is ignored, because services that share a network start together");
                }
            } else if (after.computeIfAbsent(service.name(), any -> new LinkedHashSet<>())
                    .add(other.name())) {
                var prefix = other.job() ? "job:" : service.job() ? "service:" : "";
                service.json().withArrayProperty("after").add(prefix + other.id());
                if (!need.healthy() && other.json().path("health").isObject() && !service.job()) {
                    var earlier = service.json().path("labels").optional(Definition.STARTED_LABEL);
                    service.label(
                            Definition.STARTED_LABEL,
                            earlier.map(ids -> ids.asText() + ",").orElse("") + other.id());
                }
            }
        }
        return services.values().stream()
                .filter(service -> !pods.isMember(service))
                .collect(Collectors.groupingBy(
                        service -> reachable(service.name(), after, new HashSet<>())
                                .size(),
                        TreeMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private static Set<String> reachable(String name, Map<String, Set<String>> after, Set<String> found) {
        if (found.add(name)) {
            after.getOrDefault(name, Set.of()).forEach(next -> reachable(next, after, found));
        }
        return found;
    }

    private void visit(Service service, List<String> path) {
        if (path.contains(service.name())) {
            throw service.get("depends_on")
                    .invalid("forms the cycle %s -> %s; remove one dependency"
                            .formatted(String.join(" -> ", path), service.name()));
        } else if (visited.contains(service.name())) {
            return;
        }
        path.add(service.name());
        var wanted = new LinkedHashMap<>(service.get("depends_on").entries());
        Stream.of("links", "volumes_from")
                .flatMap(key -> service.get(key).list().stream())
                .forEach(link -> wanted.putIfAbsent(link.text().split(":", 2)[0], link.option("")));
        for (var entry : wanted.entrySet()) {
            var other = find(entry.getKey(), entry.getValue());
            if (other.isPresent()) {
                visit(other.get(), path);
                needs.add(new Need(service, other.get(), entry.getValue()));
            }
        }
        path.removeLast();
        visited.add(service.name());
    }

    private Optional<Service> find(String key, Setting need) {
        var other = Optional.ofNullable(services.get(key));
        var condition = need.get("condition")
                .matching(
                        "service_started|service_healthy|" + COMPLETED,
                        "service_started, service_healthy or " + COMPLETED);
        if (need.get("required").flag(true) && other.isEmpty()) {
            throw need.invalid(
                    "names '%s', which is not a service or is in an inactive profile; correct the name or set COMPOSE_PROFILES"
                            .formatted(key));
        } else if (other.isEmpty()) {
            need.warn("is ignored, because that service does not run");
        } else if (condition.orElse("").equals(HEALTHY) && !HealthChecks.require(other.get())) {
            need.warn("waits only until '%s' runs, because an image's HEALTHCHECK is not used; give it a 'healthcheck'"
                    .formatted(key));
        }
        if (need.get("restart").flag(false)) {
            need.get("restart")
                    .warn(
                            "is ignored; the name of '%s' keeps working after an update, and 'moor restart' restarts a service"
                                    .formatted(key));
        }
        return other;
    }
}
