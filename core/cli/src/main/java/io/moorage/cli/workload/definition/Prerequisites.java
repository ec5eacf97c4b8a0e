package io.moorage.cli.workload.definition;

import io.moorage.workload.spec.ServicePaths;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the definitions that others of the same command depend on. They can be of any kind. */
public final class Prerequisites {
    private final Map<String, List<Definition>> byId;
    private final List<Definition> services;

    public Prerequisites(List<Definition> definitions) {
        services = definitions.stream().filter(Definition::hasPathId).toList();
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
        var named = byId.getOrDefault(relative(id), List.of()).stream()
                .filter(other -> !other.isSameWorkload(dependent))
                .toList();
        if (dependent.hasPathId()) {
            var found = servicePaths(dependent, id).stream()
                    .map(path -> services.stream()
                            .filter(other -> !other.isSameWorkload(dependent) && ServicePaths.covers(path, other.id()))
                            .toList())
                    .filter(members -> !members.isEmpty())
                    .findFirst()
                    .orElse(List.of());
            if (kind.equals(dependent.kindName()) || (kind.isEmpty() && !found.isEmpty())) {
                return found;
            }
            named = named.stream().filter(other -> !other.hasPathId()).toList();
        }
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

    /** Returns the paths that a service's reference to another can mean. Only a plain name, or one that starts with a dot, is relative. */
    public static List<String> servicePaths(Definition dependent, String id) {
        return ServicePaths.candidates(dependent.id(), id.contains("/") && !id.startsWith(".") ? "/" + id : id);
    }

    private static String relative(String id) {
        return id.startsWith("/") ? id.substring(1) : id;
    }
}
