package io.moorage.cli.migration.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.migration.source.Inventory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The dependencies among services or jobs: for each ID, the IDs that it needs. Unknown IDs are ignored. */
public record Dependencies(Map<String, Set<String>> needs) {
    /** A job in both clusters has the parents of both definitions. */
    public static Dependencies ofJobs(Stream<JobSpec> jobs) {
        var needs = new TreeMap<String, Set<String>>();
        jobs.forEach(job ->
                needs.computeIfAbsent(job.name(), name -> new TreeSet<>()).addAll(job.parents()));
        return new Dependencies(needs);
    }

    /** A service needs its own dependencies and those of the groups above it. A group stands for its members. */
    public static Dependencies ofServices(Inventory cluster) {
        var services = ServiceSpec.all(cluster);
        var groups = groups(cluster.get(Inventory.GROUPS)).toList();
        var ids = services.stream().map(ServiceSpec::id).toList();
        var needs = new TreeMap<String, Set<String>>();
        for (var service : services) {
            var above = groups.stream()
                    .filter(group -> isWithin(service.id(), group.path("id").asText()));
            needs.put(
                    service.id(),
                    Stream.concat(Stream.of(service.json()), above)
                            .flatMap(Dependencies::targets)
                            .flatMap(target -> ids.stream().filter(id -> isWithin(id, target)))
                            .collect(Collectors.toSet()));
        }
        return new Dependencies(needs);
    }

    /** Returns a group and all groups below it. */
    static Stream<JsonNode> groups(JsonNode group) {
        return Stream.concat(
                Stream.of(group), group.path("groups").valueStream().flatMap(Dependencies::groups));
    }

    public static boolean isWithin(String id, String group) {
        return id.equals(group) || id.startsWith(group.endsWith("/") ? group : group + "/");
    }

    /** Marathon returns absolute IDs. Moorage keeps a sibling's as {@code db} or {@code ../db}. */
    private static Stream<String> targets(JsonNode owner) {
        return Json.texts(owner.path("dependencies")).stream().map(name -> {
            var base = owner.path("id").asText();
            var rest = name.startsWith("../") ? name : "../" + name;
            for (; rest.startsWith("../"); rest = rest.substring("../".length())) {
                base = base.substring(0, Math.max(0, base.lastIndexOf('/')));
            }
            return name.startsWith("/") ? name : base + "/" + rest;
        });
    }

    public Set<String> of(String id) {
        return needs.getOrDefault(id, Set.of());
    }

    /** Orders IDs so that each follows those that it needs. The members of a cycle come last. */
    public List<String> order(Collection<String> ids) {
        var remaining = new TreeSet<>(ids);
        var ordered = new ArrayList<String>();
        while (!remaining.isEmpty()) {
            var ready = remaining.stream()
                    .filter(id -> of(id).stream().noneMatch(other -> !other.equals(id) && remaining.contains(other)))
                    .toList();
            var next = ready.isEmpty() ? List.copyOf(remaining) : ready;
            ordered.addAll(next);
            next.forEach(remaining::remove);
        }
        return ordered;
    }

    /** Returns an ID with all that are connected to it, in either direction. */
    public Set<String> connected(String start) {
        var found = new TreeSet<>(Set.of(start));
        for (int size = 0; size < found.size(); ) {
            size = found.size();
            needs.forEach((id, others) -> {
                if (found.contains(id) || others.stream().anyMatch(found::contains)) {
                    found.add(id);
                    others.stream().filter(needs::containsKey).forEach(found::add);
                }
            });
        }
        return found;
    }
}
