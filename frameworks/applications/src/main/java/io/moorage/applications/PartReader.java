package io.moorage.applications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.route.PublicAddresses;
import io.moorage.workload.spec.ServicePaths;
import io.moorage.workload.variables.Variables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Turns the definitions of a request into parts, in the order of their dependencies. */
final class PartReader {
    /** Lists the services in {@code after} that need only have started. */
    private static final String STARTED_LABEL = "MOORAGE_STARTED_DEPENDENCIES";

    private static final int PARTS_MAX = 1_500;

    private final List<Part> all = new ArrayList<>();
    private final Map<String, List<Part>> byId = new HashMap<>();
    private final TreeMap<String, Part> services = new TreeMap<>();
    private final Optional<Environment> environment;

    private PartReader(Optional<Environment> environment) {
        this.environment = environment;
    }

    /** Throws {@link InvalidReleaseException} if the definitions contradict each other. Their kinds validate the fields later. */
    static List<Part> read(List<JsonNode> definitions, Application request, String id, Role role) {
        if (definitions.size() > PARTS_MAX) {
            throw new InvalidReleaseException("It has %d parts (limit %d). Split it into several applications."
                    .formatted(definitions.size(), PARTS_MAX));
        }
        var reader = new PartReader(Environment.ofId(id));
        definitions.forEach(definition -> reader.add(definition, request.variables()));
        var linked = reader.all.stream().map(reader::link).toList();
        var hosts = request.host().map(host -> EnvironmentCopy.hostsBeside(host, linked));
        var parts = reader.environment
                .map(own -> linked.stream()
                        .map(part -> EnvironmentCopy.of(part, definitions.get(part.index()), own, role, hosts))
                        .toList())
                .orElse(linked);
        requireDistinctAddresses(parts);
        return sorted(parts);
    }

    private void add(JsonNode definition, Map<String, String> variables) {
        if (!(definition instanceof ObjectNode object)
                || !FieldTable.selects(object)
                || !object.path("kind").isTextual()
                || !object.hasNonNull("id")) {
            throw new InvalidReleaseException(
                    "Part %d must be a definition with 'moorage: 1', 'kind' and 'id'.".formatted(all.size() + 1));
        }
        Part part;
        try {
            part = Part.of(all.size(), Variables.fill(object, variables));
        } catch (IllegalArgumentException invalid) {
            throw new InvalidReleaseException(Failure.sentence(
                    "Cannot read '%.200s': %s".formatted(object.path("id").asText(), invalid.getMessage())));
        }
        var sameId = byId.computeIfAbsent(part.id(), key -> new ArrayList<>());
        if (sameId.stream().anyMatch(other -> namespace(other).equals(namespace(part)))) {
            throw new InvalidReleaseException(part, "is defined twice. Remove or rename one.");
        }
        sameId.add(part);
        all.add(part);
        if (part.hasPathId()) {
            services.put("/" + part.id(), part);
        }
    }

    /** A job is the same workload with and without a schedule. */
    static String namespace(Part part) {
        return part.kind().equals("cron") ? "batch" : part.kind();
    }

    /** A kind knows only its own workloads, so references to other kinds leave the definition. */
    private Part link(Part part) {
        var definition = part.definition();
        var after = new LinkedHashSet<String>();
        var started = new LinkedHashSet<String>();
        var external = new ArrayList<String>();
        var kept = JsonText.array();
        var startedIds =
                List.of(definition.path("labels").path(STARTED_LABEL).asText().split(",", -1));
        for (var reference : Part.texts(definition.path("after"))) {
            var siblings = find(part, reference);
            int colon = reference.indexOf(':');
            var kind = siblings.isEmpty()
                    ? (colon < 0 ? part.kind() : route(reference.substring(0, colon)))
                    : siblings.getFirst().kind();
            if (siblings.stream().anyMatch(other -> !other.kind().equals(kind))) {
                throw new InvalidReleaseException(
                        part,
                        "has '%1$s' in 'after', which is ambiguous: several kinds have this ID. Write it as '%2$s:%1$s'."
                                .formatted(reference, kind));
            }
            boolean own = kind.equals(part.kind())
                    && (part.hasPathId() || definition.path("kind").asText().equals("job"));
            if (siblings.isEmpty() && (own || colon < 0)) {
                kept.add(reference.substring(colon + 1));
            } else if (siblings.isEmpty()) {
                external.add(kind + ":" + ChildMessage.relative(reference.substring(colon + 1)));
            } else if (own && part.hasPathId() && environment.isEmpty()) {
                kept.add(reference.substring(colon + 1));
            } else if (own) {
                siblings.forEach(other -> kept.add(reference(other)));
            }
            for (var other : siblings) {
                after.add(name(other));
                if (startedIds.contains("/" + other.id())) {
                    started.add(name(other));
                }
            }
        }
        definition.remove("after");
        if (!kept.isEmpty()) {
            definition.set("after", kept);
        }
        if (!started.isEmpty() && environment.isPresent()) {
            definition
                    .withObjectProperty("labels")
                    .put(
                            STARTED_LABEL,
                            startedIds.stream().map(environment.get()::copyId).collect(Collectors.joining(",")));
        }
        linkSchedule(part, after);
        return part.waitingFor(List.copyOf(after), List.copyOf(started), external);
    }

    /** The schedules that trigger this one must exist first. */
    private void linkSchedule(Part part, Set<String> after) {
        if (part.definition().path("schedule") instanceof ObjectNode schedule && schedule.has("after")) {
            var references = JsonText.array();
            for (var id : Part.texts(schedule.get("after"))) {
                var sibling = find(part, part.kind() + ":" + id).stream().findFirst();
                sibling.ifPresent(other -> after.add(name(other)));
                references.add(sibling.map(this::reference).orElse(id));
            }
            schedule.set("after", references);
        }
    }

    private String name(Part part) {
        return environment.map(own -> own.copyId(part.name())).orElse(part.name());
    }

    private String reference(Part part) {
        var id = (part.hasPathId() ? "/" : "") + part.id();
        return environment.map(own -> own.copyId(id)).orElse(id);
    }

    private static String route(String kind) {
        return BundledFields.route(JsonText.object().put("kind", kind));
    }

    /** Resolves {@code ID} or {@code KIND:ID}. A plain ID means the part's own kind if that has it, and otherwise all kinds that do. */
    private List<Part> find(Part dependent, String reference) {
        int colon = reference.indexOf(':');
        var kind = reference.substring(0, Math.max(0, colon));
        var id = reference.substring(colon + 1);
        if (dependent.hasPathId() && (kind.isEmpty() || kind.equals(dependent.kind()))) {
            var found = findServices(dependent, id);
            if (!found.isEmpty() || !kind.isEmpty()) {
                return found;
            }
        }
        var named = findById(dependent, kind, id);
        // A part also finds the others in its own group by their names.
        return named.isEmpty()
                ? servicePaths(dependent, id).stream()
                        .flatMap(path -> findById(dependent, kind, path).stream())
                        .toList()
                : named;
    }

    private List<Part> findById(Part dependent, String kind, String id) {
        var named = byId.getOrDefault(ChildMessage.relative(id), List.of()).stream()
                .filter(other -> other.index() != dependent.index() && !(dependent.hasPathId() && other.hasPathId()))
                .filter(other -> kind.isEmpty()
                        || other.kind().equals(kind)
                        || other.definition().path("kind").asText().equals(kind))
                .toList();
        var own = named.stream()
                .filter(other -> other.kind().equals(dependent.kind()))
                .toList();
        return own.isEmpty() ? named : own;
    }

    /** Only a plain name, or one that starts with a dot, is relative. */
    private static List<String> servicePaths(Part dependent, String id) {
        return ServicePaths.candidates("/" + dependent.id(), id.contains("/") && !id.startsWith(".") ? "/" + id : id);
    }

    /** A path can name a group. */
    private List<Part> findServices(Part dependent, String id) {
        return servicePaths(dependent, id).stream()
                .map(path -> services.subMap(path, path + '0').values().stream()
                        .filter(other ->
                                other.index() != dependent.index() && ServicePaths.covers(path, "/" + other.id()))
                        .toList())
                .filter(members -> !members.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static void requireDistinctAddresses(List<Part> parts) {
        var holders = new HashMap<String, Part>();
        for (var part : parts) {
            for (var claim : PublicAddresses.claims(part.definition())) {
                var other = holders.put(claim, part);
                if (other != null) {
                    throw new InvalidReleaseException(
                            part, "has the %s, which '%s' has too. Change one of them.".formatted(claim, other.name()));
                }
            }
        }
    }

    private static List<Part> sorted(List<Part> parts) {
        var remaining = new LinkedHashMap<String, Part>();
        parts.forEach(part -> remaining.put(part.name(), part));
        var sorted = new ArrayList<Part>();
        while (!remaining.isEmpty()) {
            var ready = remaining.values().stream()
                    .filter(part -> part.after().stream().noneMatch(remaining::containsKey))
                    .toList();
            if (ready.isEmpty()) {
                throw new InvalidReleaseException(
                        remaining.values().iterator().next(),
                        "has dependencies that form a cycle. Remove one from 'after'.");
            }
            ready.forEach(part -> remaining.remove(part.name()));
            sorted.addAll(ready);
        }
        return sorted;
    }
}
