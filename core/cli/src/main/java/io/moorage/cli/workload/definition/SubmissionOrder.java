package io.moorage.cli.workload.definition;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BiFunction;

/** Orders definitions so that each follows its prerequisites. Rejects duplicates and cycles. */
public final class SubmissionOrder {
    private record Key(String kind, String id) {
        Key(Definition definition) {
            this(definition.namespace(), definition.id());
        }
    }

    private SubmissionOrder() {}

    /** {@code error} creates the exception for a definition and a cause. */
    public static List<Definition> sort(
            List<Definition> definitions, BiFunction<Definition, String, RuntimeException> error) {
        var remaining = new LinkedHashMap<Key, Definition>();
        for (var definition : definitions) {
            var earlier = remaining.put(new Key(definition), definition);
            if (earlier != null) {
                throw error.apply(
                        definition,
                        "'%s' is already defined %son line %d"
                                .formatted(
                                        definition.id(),
                                        earlier.file().equals(definition.file()) ? "" : "in '" + earlier.file() + "' ",
                                        earlier.line()));
            }
        }
        var prerequisites = new Prerequisites(definitions);
        var needed = new IdentityHashMap<Definition, List<Key>>();
        definitions.forEach(definition -> needed.put(
                definition, prerequisites.of(definition).stream().map(Key::new).toList()));
        var sorted = new ArrayList<Definition>();
        while (!remaining.isEmpty()) {
            var ready = remaining.values().stream()
                    .filter(next ->
                            needed.getOrDefault(next, List.of()).stream().noneMatch(remaining::containsKey))
                    .toList();
            if (ready.isEmpty()) {
                var first = remaining.values().iterator().next();
                throw error.apply(first, "the dependencies of '%s' form a cycle".formatted(first.id()));
            }
            ready.forEach(next -> remaining.remove(new Key(next)));
            sorted.addAll(ready);
        }
        return sorted;
    }
}
