package io.moorage.cli.workload.definition;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the definitions that others of the same command depend on. In the format {@code moorage: 1}, they can be of any kind. */
public final class Prerequisites {
    private final Map<String, List<Definition>> byId;

    public Prerequisites(List<Definition> definitions) {
        byId = definitions.stream().collect(Collectors.groupingBy(definition -> relative(definition.id())));
    }

    /** Returns the definitions that must precede this one. The master rejects a job that depends on itself. */
    public List<Definition> of(Definition dependent) {
        return dependent.prerequisites().stream()
                .flatMap(reference -> find(dependent, reference).stream())
                .toList();
    }

    /** Resolves {@code ID} or {@code KIND:ID}. A plain ID means the dependent's own kind if that has it, and otherwise all kinds that do. */
    public List<Definition> find(Definition dependent, String reference) {
        int colon = dependent.isNative() ? reference.indexOf(':') : -1;
        var id = reference.substring(colon + 1);
        var named = byId.getOrDefault(relative(id), List.of()).stream()
                .filter(other -> !other.isSameWorkload(dependent))
                .toList();
        if (colon >= 0) {
            var kind = reference.substring(0, colon);
            return named.stream()
                    .filter(other -> other.kindName().equals(kind)
                            || other.json().path("kind").asText().equals(kind))
                    .toList();
        }
        var own = named.stream()
                .filter(other -> other.kindName().equals(dependent.kindName()))
                .toList();
        return own.isEmpty() && dependent.isNative() ? named : own;
    }

    private static String relative(String id) {
        return id.startsWith("/") ? id.substring(1) : id;
    }
}
