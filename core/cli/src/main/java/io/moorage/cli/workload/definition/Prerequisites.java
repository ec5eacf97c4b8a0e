package io.moorage.cli.workload.definition;

import io.moorage.workload.spec.ServicePaths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the definitions that others of the same command depend on. They can be of any kind. */
public final class Prerequisites {
    private final Map<String, List<Definition>> byId;

    /** The services that each path of a service or group covers. */
    private final Map<String, List<Definition>> services = new HashMap<>();

    public Prerequisites(List<Definition> definitions) {
        definitions.stream().filter(Definition::hasPathId).forEach(service -> {
            var path = ServicePaths.candidates("/", service.id()).getFirst();
            for (; path.length() > 1; path = path.substring(0, path.lastIndexOf('/'))) {
                services.computeIfAbsent(path, any -> new ArrayList<>()).add(service);
            }
        });
        byId = definitions.stream().collect(Collectors.groupingBy(definition -> relative(definition.id())));
    }

    /** Returns the definitions that must precede this one.  */
    public List<Definition> of(Definition dependent) {
        return Stream.concat(
                        dependent.links().after().stream(),
                        dependent.prerequisites().stream().map(id -> dependent.kindName() + ":" + id))
                .flatMap(reference -> find(dependent, reference).stream())
                .toList();
    }

    /** Resolves {@code ID} or {@code KIND:ID}. A plain ID means the dependent's own kind if that has it, and otherwise all kinds that do. */
    public List<Definition> find(Definition dependent, String reference) {
        int colon = reference.indexOf(':');
        var id = reference.substring(colon + 1);
        var kind = reference.substring(0, Math.max(0, colon));
        if (dependent.hasPathId()) {
            var found = servicePaths(dependent, id).stream()
                    .map(path -> services.getOrDefault(path, List.of()).stream()
                            .filter(other -> !other.isSameWorkload(dependent))
                            .toList())
                    .filter(members -> !members.isEmpty())
                    .findFirst()
                    .orElse(List.of());
            if (kind.equals(dependent.kindName()) || (kind.isEmpty() && !found.isEmpty())) {
                return found;
            }
        }
        var named = Stream.concat(Stream.of(id), servicePaths(dependent, id).stream())
                .map(path -> byId.getOrDefault(relative(path), List.of()).stream()
                        .filter(other ->
                                !other.isSameWorkload(dependent) && !(dependent.hasPathId() && other.hasPathId()))
                        .toList())
                .filter(others -> !others.isEmpty())
                .findFirst()
                .orElse(List.of());
        if (colon >= 0) {
            return named.stream()
                    .filter(other -> other.kindName().equals(kind)
                            || other.json().path("kind").asText().equals(kind))
                    .toList();
        }
        var own = named.stream()
                .filter(other -> other.kindName().equals(dependent.kindName()))
                .toList();
        return own.isEmpty() ? named : own;
    }

    /** Returns the paths that a reference can mean. Only a plain name, or one that starts with a dot, is relative. */
    public static List<String> servicePaths(Definition dependent, String id) {
        return ServicePaths.candidates(dependent.id(), id.contains("/") && !id.startsWith(".") ? "/" + id : id);
    }

    private static String relative(String id) {
        return id.startsWith("/") ? id.substring(1) : id;
    }
}
