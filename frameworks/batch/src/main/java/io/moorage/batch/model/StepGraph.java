package io.moorage.batch.model;

import io.moorage.workload.json.Cursor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Validates the names and edges of a workflow's steps, and sorts the steps. */
final class StepGraph {
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Map<String, Node> sorted = new LinkedHashMap<>();
    private final List<String> path = new ArrayList<>();

    /** A step and its place in the definition. */
    record Node(Step step, Cursor fields) {}

    private StepGraph() {}

    /** Returns each step after its dependencies, and otherwise in the given order. Errors go to the cursors. */
    static List<Node> sort(List<Node> steps) {
        var graph = new StepGraph();
        steps.forEach(graph::add);
        graph.nodes.values().forEach(graph::visit);
        return List.copyOf(graph.sorted.values());
    }

    private void add(Node node) {
        var name = node.step().name();
        if (name.isEmpty() && !node.fields().has("name")) {
            node.fields().invalidAt("name", "Is missing. Give the step a name, such as 'build'.");
        } else if (!JobDefinition.isName(name)) {
            node.fields()
                    .invalidAt(
                            "name",
                            "Must consist of ASCII letters, digits, dashes and underscores, starting with a letter or digit.");
        } else if (node.step().jobId().length() > JobDefinition.ID_LENGTH_MAX) {
            node.fields()
                    .invalidAt(
                            "name",
                            "Too long: the job ID '%s' exceeds %d characters.",
                            node.step().jobId(),
                            JobDefinition.ID_LENGTH_MAX);
        }
        if (nodes.putIfAbsent(name, node) != null) {
            node.fields().invalidAt("name", "Another step is also named '%s'.", name);
        }
    }

    private void visit(Node node) {
        var name = node.step().name();
        if (sorted.containsKey(name)) {
            return;
        }
        path.add(name);
        for (var other : node.step().dependencies()) {
            var dependency = nodes.get(other);
            if (dependency == null) {
                node.fields()
                        .invalidAt(
                                edgeTo(node, other),
                                "Unknown step '%s'. The steps are: %.500s.",
                                Cursor.shorten(other),
                                String.join(", ", nodes.keySet()));
            } else if (path.contains(other)) {
                node.fields()
                        .invalidAt(
                                edgeTo(node, other),
                                "The steps form a cycle: %s -> %s.",
                                String.join(" -> ", path.subList(path.indexOf(other), path.size())),
                                other);
            } else {
                visit(dependency);
            }
        }
        path.removeLast();
        sorted.put(name, new Node(node.step().at(sorted.size()), node.fields()));
    }

    private static String edgeTo(Node node, String other) {
        return Step.EDGES.stream()
                .filter(field -> node.fields()
                        .get(field)
                        .valueStream()
                        .anyMatch(name -> name.asText().equals(other)))
                .findFirst()
                .orElseThrow();
    }
}
