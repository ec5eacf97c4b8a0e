package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Group;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.GroupPath;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The dependency graph as it would be after a change, explored only as far as the changed apps reach. A node is an app ID
 * or a {@link GroupPath#prefix}; a group leads to all apps below it. Unknown dependencies are ignored, as in Marathon.
 */
final class DependencyOrder {
    private final TenantView view;
    private final SortedMap<String, Optional<AppDefinition>> changed;
    private final Function<GroupPath, Optional<Group>> groups;
    private final Map<String, Integer> levels = new HashMap<>();
    private List<String> cycle = List.of();

    /** Creates the graph, given the new definition of each changed app, or empty for a removed one. */
    DependencyOrder(
            TenantView view,
            SortedMap<String, Optional<AppDefinition>> changed,
            Function<GroupPath, Optional<Group>> groups) {
        this.view = view;
        this.changed = changed;
        this.groups = groups;
    }

    private record Visit(String node, List<String> edges, Iterator<String> rest) {}

    /** Returns the length of the longest chain of changed apps that a node depends on. */
    int level(String start) {
        // An explicit stack, because a chain can be as long as the number of apps.
        var path = new LinkedHashMap<String, Visit>();
        enter(start, path);
        while (!path.isEmpty()) {
            var visit = path.lastEntry().getValue();
            if (visit.rest.hasNext()) {
                enter(visit.rest.next(), path);
            } else {
                path.remove(visit.node);
                levels.put(
                        visit.node,
                        visit.edges.stream()
                                .filter(levels::containsKey)
                                .mapToInt(edge -> levels.getOrDefault(edge, 0) + (precedes(edge, visit.node) ? 1 : 0))
                                .max()
                                .orElse(0));
            }
        }
        return levels.getOrDefault(start, 0);
    }

    private boolean precedes(String dependency, String node) {
        return changed.containsKey(dependency)
                && changed.getOrDefault(node, Optional.empty())
                        .filter(app -> StartedDependencies.includes(app, dependency))
                        .isEmpty();
    }

    /** Returns a cycle that {@link #level} has met, or an empty list. */
    List<String> cycle() {
        return cycle;
    }

    private void enter(String node, Map<String, Visit> path) {
        if (!path.containsKey(node) && !levels.containsKey(node)) {
            var edges = edges(node).distinct().toList();
            path.put(node, new Visit(node, edges, edges.iterator()));
        } else if (path.containsKey(node) && cycle.isEmpty()) {
            cycle = Stream.concat(path.keySet().stream().dropWhile(other -> !other.equals(node)), Stream.of(node))
                    .toList();
        }
    }

    private Stream<String> edges(String node) {
        if (node.endsWith("/")) {
            return members(GroupPath.ROOT.resolve(node).orElseThrow());
        }
        var app = app(node).orElseThrow();
        var inherited = GroupPath.above(app.id()).stream()
                .flatMap(path -> groups.apply(path).stream())
                .flatMap(group -> resolve(group.path(), group.dependencies()));
        return Stream.concat(resolve(new GroupPath(node), app.dependencies()), inherited);
    }

    /** Files in use write a sibling both as {@code db} and as {@code ../db}, so both bases are tried. */
    private Stream<String> resolve(GroupPath own, List<String> names) {
        return names.stream()
                .flatMap(name -> (name.startsWith("/") ? Stream.of(name) : Stream.of(name, "../" + name))
                                .flatMap(candidate -> own.resolve(candidate).stream())
                                .filter(target -> !target.value().startsWith(own.prefix()) || name.startsWith("/"))
                                .flatMap(target -> node(target).stream())
                                .findFirst()
                                .stream());
    }

    private Optional<String> node(GroupPath target) {
        return app(target.value())
                .map(app -> target.value())
                .or(() -> members(target).findAny().map(member -> target.prefix()));
    }

    private Stream<String> members(GroupPath group) {
        return Stream.concat(
                        group.within(changed).keySet().stream(),
                        view.apps(group).stream().map(app -> app.id().value()))
                .filter(id -> app(id).isPresent());
    }

    private Optional<AppDefinition> app(String id) {
        return changed.getOrDefault(id, AppId.parse(id).flatMap(view::app).map(App::definition));
    }
}
