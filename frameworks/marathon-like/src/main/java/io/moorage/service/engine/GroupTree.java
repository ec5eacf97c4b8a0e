package io.moorage.service.engine;

import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Group;
import io.moorage.service.engine.stored.StateCodec;
import io.moorage.service.model.GroupPath;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The apps and groups below a path at one time, as one caller sees them.
 *
 * @param apps by ID
 * @param groups the stored settings, by {@link GroupPath#prefix}
 * @param changes the latest logged change of each path, which includes deletions
 */
public record GroupTree(
        GroupPath path,
        SortedMap<String, App> apps,
        SortedMap<String, Group> groups,
        SortedMap<String, Instant> changes) {
    static GroupTree at(ServiceState state, TenantView view, GroupPath path, Instant version) {
        var tree = new GroupTree(path, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        state.apps(path).forEach(app -> tree.apps.put(app.id().value(), app));
        state.groups(path).forEach(group -> tree.groups.put(group.path().prefix(), group));
        var undone = new HashSet<String>();
        state.changes().within(path).forEach(entry -> {
            if (entry.version().isAfter(version)) {
                if (undone.add(entry.path())) {
                    tree.undo(state.changes(), entry);
                }
            } else if (view.owns(entry.role())) {
                tree.changes.put(entry.path(), entry.version());
            }
        });
        tree.apps.values().removeIf(app -> !view.owns(app));
        // A tenant also sees the operator's settings for the groups of its apps.
        tree.groups
                .values()
                .removeIf(group -> !view.owns(group.owner())
                        && (group.owner().isPresent()
                                || group.path().within(tree.apps).isEmpty()));
        return tree;
    }

    private void undo(ChangeLog log, ChangeLog.Entry entry) {
        if (entry.ofGroup()) {
            groups.compute(
                    entry.path(),
                    (key, now) -> log.before(entry, StateCodec::readGroup).orElse(null));
        } else {
            apps.compute(
                    entry.path(),
                    (key, now) -> log.before(entry, StateCodec::readApp).orElse(null));
        }
    }

    public boolean exists() {
        return path.equals(GroupPath.ROOT) || !apps.isEmpty() || !groups.isEmpty();
    }

    public Optional<Group> settings() {
        return Optional.ofNullable(groups.get(path.prefix()));
    }

    public List<App> ownApps() {
        return apps.values().stream().filter(app -> path.holds(app.id())).toList();
    }

    public List<GroupTree> children() {
        int start = path.prefix().length();
        return Stream.concat(apps.keySet().stream(), groups.keySet().stream())
                .filter(key -> key.indexOf('/', start) >= 0)
                .map(key -> key.substring(0, key.indexOf('/', start)))
                .distinct()
                .sorted()
                .map(GroupPath::new)
                .map(child -> new GroupTree(child, child.within(apps), child.within(groups), child.within(changes)))
                .toList();
    }

    public Optional<Instant> version() {
        return Stream.of(
                        apps.values().stream().map(App::version),
                        groups.values().stream().map(Group::version),
                        changes.values().stream())
                .flatMap(Function.identity())
                .max(Comparator.naturalOrder());
    }
}
