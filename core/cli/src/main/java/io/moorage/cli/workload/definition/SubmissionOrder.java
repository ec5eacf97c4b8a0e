package io.moorage.cli.workload.definition;

import io.moorage.codec.text.InvalidTextException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** Orders a file's definitions so that each job follows its prerequisites. Rejects duplicates and cycles. */
final class SubmissionOrder {
    private record Key(String kind, String id) {}

    private SubmissionOrder() {}

    static List<Definition> sort(List<Definition> definitions) {
        var remaining = new LinkedHashMap<Key, Definition>();
        for (var definition : definitions) {
            var earlier = remaining.put(new Key(definition.kindName(), definition.id()), definition);
            if (earlier != null) {
                throw new InvalidTextException(
                        definition.line(),
                        "'%s' is already defined on line %d".formatted(definition.id(), earlier.line()));
            }
        }
        var sorted = new ArrayList<Definition>();
        while (!remaining.isEmpty()) {
            // The master rejects a job that depends on itself.
            var ready = remaining.values().stream()
                    .filter(next -> next.prerequisites().stream()
                            .allMatch(
                                    id -> id.equals(next.id()) || !remaining.containsKey(new Key(next.kindName(), id))))
                    .toList();
            if (ready.isEmpty()) {
                var first = remaining.values().iterator().next();
                throw new InvalidTextException(
                        first.line(), "the dependencies of '%s' form a cycle".formatted(first.id()));
            }
            ready.forEach(next -> remaining.remove(new Key(next.kindName(), next.id())));
            sorted.addAll(ready);
        }
        return sorted;
    }
}
