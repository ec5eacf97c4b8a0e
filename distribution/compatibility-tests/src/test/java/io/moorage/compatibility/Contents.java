package io.moorage.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.Id;
import io.moorage.link.RecordGraph;
import io.moorage.link.Requirements;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What one value consists of.
 *
 * @param elements the records, set components and enum constants in the value
 * @param leaves its scalar values in declaration order
 */
record Contents(Set<AnnotatedElement> elements, List<String> leaves) {
    /** With a tree, counts only what the tree contains too, and so ignores the defaults of newer fields. */
    static Contents of(Object value, Optional<JsonNode> tree) {
        var contents = new Contents(new HashSet<>(), new ArrayList<>());
        contents.add(value, tree);
        return contents;
    }

    /** The records, components and enum constants that a type can contain. An ID counts as a string. */
    static Set<AnnotatedElement> possible(Class<?> root, Predicate<AnnotatedElement> follow) {
        var elements = RecordGraph.reachable(
                root, follow.and(element -> !(element instanceof Class<?> type && isScalar(type))));
        elements.removeIf(element -> element instanceof Class<?> type && !type.isRecord());
        return elements;
    }

    private static boolean isScalar(Class<?> type) {
        return Id.class.isAssignableFrom(type) || type == Blob.class;
    }

    private void add(@Nullable Object value, Optional<JsonNode> tree) {
        switch (value) {
            case null -> {}
            case Id id -> leaves.add(id.value());
            case byte[] bytes -> leaves.add(HexFormat.of().formatHex(bytes));
            case Record record -> addRecord(record, tree);
            case Optional<?> optional -> add(optional.orElse(null), tree);
            case Collection<?> items -> addAll(items, tree);
            case Map<?, ?> map -> {
                addAll(map.keySet(), Optional.empty());
                addAll(map.values(), tree);
            }
            case Enum<?> constant -> {
                elements.add(RecordGraph.declaration(constant));
                leaves.add(constant.name());
            }
            default -> leaves.add(value.toString());
        }
    }

    private void addRecord(Record record, Optional<JsonNode> tree) {
        elements.add(record.getClass());
        for (var component : RecordGraph.components(record.getClass())) {
            var value = RecordGraph.read(component, record);
            var child = tree.map(node -> node.path(component.getName()));
            if (Requirements.isSet(value)
                    && child.filter(JsonNode::isMissingNode).isEmpty()) {
                elements.add(component);
                add(value, child);
            }
        }
    }

    private void addAll(Collection<?> items, Optional<JsonNode> tree) {
        var children = tree.map(JsonNode::elements);
        items.forEach(item -> add(item, children.map(rest -> rest.hasNext() ? rest.next() : Trees.JSON.missingNode())));
    }
}
