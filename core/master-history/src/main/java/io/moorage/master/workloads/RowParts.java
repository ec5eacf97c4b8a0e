package io.moorage.master.workloads;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes the rows of one list small: equal parts become one object, and JSON objects become read-only arrays. */
final class RowParts {
    private final Map<Object, Object> parts = new HashMap<>();

    WorkloadRow share(WorkloadRow row) {
        return new WorkloadRow(
                row.kind(),
                row.traits(),
                row.id(),
                one(row.role()),
                row.status(),
                one(row.message()),
                row.ready(),
                row.desired(),
                one(compact(row.resources())),
                compact(row.details()),
                row.events().isEmpty() ? List.of() : row.events(),
                row.obstacles().isEmpty() ? one(row.obstacles()) : row.obstacles());
    }

    private JsonNode compact(JsonNode object) {
        var names = one(object.propertyStream().map(Map.Entry::getKey).toList());
        var values = object.valueStream()
                .map(value -> value.isValueNode() ? one(value) : value)
                .toArray(JsonNode[]::new);
        return new ObjectNode(JsonNodeFactory.instance, new Fields(names, values));
    }

    @SuppressWarnings("unchecked") // Equal parts are interchangeable.
    private <T> T one(T part) {
        return (T) parts.computeIfAbsent(part, same -> same);
    }

    /** The few fields of one object, in their order. */
    private static final class Fields extends AbstractMap<String, JsonNode> {
        private final List<String> names;
        private final JsonNode[] values;

        Fields(List<String> names, JsonNode[] values) {
            this.names = names;
            this.values = values;
        }

        @Override
        public @Nullable JsonNode get(@Nullable Object name) {
            int at = names.indexOf(name);
            return at < 0 ? null : values[at];
        }

        @Override
        public Set<Entry<String, JsonNode>> entrySet() {
            return new AbstractSet<>() {
                @Override
                public Iterator<Entry<String, JsonNode>> iterator() {
                    return IntStream.range(0, values.length)
                            .mapToObj(i -> Map.entry(names.get(i), values[i]))
                            .iterator();
                }

                @Override
                public int size() {
                    return values.length;
                }
            };
        }
    }
}
