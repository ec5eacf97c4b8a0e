package io.moorage.service.model;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Names a group: all apps whose ids begin with its path.
 *
 * @param value as of an {@link AppId}, or a single slash for the group of all apps
 */
public record GroupPath(@JsonValue String value) {
    public static final GroupPath ROOT = new GroupPath("/");

    /** The group of that path below this one, or anywhere if it begins with a slash; empty if it is not legal. */
    public Optional<GroupPath> resolve(String path) {
        var whole = absolute(path);
        return whole.chars().allMatch(c -> c == '/')
                ? Optional.of(ROOT)
                : AppId.parse(whole).map(id -> new GroupPath(id.value()));
    }

    /**
     * Returns the dependencies of the app or group at this path with siblings as absolute paths, as Marathon shows them.
     * A name with {@code ..} stays, because its meaning depends on which apps exist.
     */
    public List<String> withAbsoluteSiblings(List<String> dependencies) {
        return dependencies.stream()
                .map(name -> name.startsWith("/") || name.contains("..")
                        ? name
                        : resolve("../" + name)
                                .filter(sibling -> !sibling.equals(ROOT) && !sibling.value.startsWith(prefix()))
                                .map(GroupPath::value)
                                .orElse(name))
                .toList();
    }

    String absolute(String path) {
        return path.startsWith("/") ? path : prefix() + path;
    }

    /** Whether the app is in it or in a group below. */
    public boolean covers(AppId id) {
        return id.value().startsWith(prefix());
    }

    /** Whether the app is in it and in no group below. */
    public boolean holds(AppId id) {
        return covers(id) && id.value().indexOf('/', prefix().length()) < 0;
    }

    /** The group right below this one that the app is in; there must be one. */
    public GroupPath towards(AppId id) {
        return new GroupPath(id.value().substring(0, id.value().indexOf('/', prefix().length())));
    }

    boolean isParentOf(GroupPath other) {
        return !other.equals(ROOT) && holds(new AppId(other.value));
    }

    /** Returns the groups that contain an app, from the root downwards. */
    public static List<GroupPath> above(AppId id) {
        var groups = new ArrayList<>(List.of(ROOT));
        while (!groups.getLast().holds(id)) {
            groups.add(groups.getLast().towards(id));
        }
        return groups;
    }

    /** Returns the view of a map whose keys begin with {@link #prefix}. */
    public <V> SortedMap<String, V> within(SortedMap<String, V> byPath) {
        return byPath.subMap(prefix(), prefix() + Character.MAX_VALUE);
    }

    /** Returns the path with a trailing slash. */
    public String prefix() {
        return equals(ROOT) ? value : value + "/";
    }

    @Override
    public String toString() {
        return value;
    }
}
