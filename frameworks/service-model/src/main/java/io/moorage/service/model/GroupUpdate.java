package io.moorage.service.model;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a group is to be.
 *
 * @param apps all that are in it; those in it now stay if absent
 * @param groups all that are right below it; those there now stay if absent
 * @param scaleBy by how much the instances of all its apps are multiplied; then the lists say nothing
 * @param version the version to return to; then nothing else applies
 */
public record GroupUpdate(
        GroupPath path,
        Optional<List<AppDefinition>> apps,
        Optional<List<AppDefinition>> pods,
        Optional<List<GroupUpdate>> groups,
        Optional<Double> scaleBy,
        Optional<Instant> version,
        Optional<List<String>> dependencies,
        Optional<Boolean> enforceRole) {
    public GroupUpdate {
        apps = apps.map(List::copyOf);
        pods = pods.map(List::copyOf);
        groups = groups.map(List::copyOf);
    }

    /** Of this group and all below. */
    public Stream<AppDefinition> definitions() {
        return Stream.concat(
                Stream.concat(apps.stream(), pods.stream()).flatMap(List::stream),
                groups.stream().flatMap(List::stream).flatMap(GroupUpdate::definitions));
    }

    /** Whether an app that is there may stay. */
    public boolean keeps(AppDefinition existing) {
        var id = existing.id();
        if (!path.covers(id)) {
            return true;
        }
        if (path.holds(id)) {
            return (existing.isPod() ? pods : apps)
                    .map(all -> all.stream().anyMatch(app -> app.id().equals(id)))
                    .orElse(true);
        }
        return groups.map(all -> all.stream().anyMatch(group -> group.path.covers(id) && group.keeps(existing)))
                .orElse(true);
    }

    /** Returns whether an existing group at or below this path may stay. */
    public boolean keeps(GroupPath other) {
        return other.equals(path)
                || groups.map(all -> all.stream()
                                .anyMatch(
                                        group -> other.prefix().startsWith(group.path.prefix()) && group.keeps(other)))
                        .orElse(true);
    }

    /** Returns this update and those nested in it. */
    public Stream<GroupUpdate> all() {
        return Stream.concat(
                Stream.of(this), groups.stream().flatMap(List::stream).flatMap(GroupUpdate::all));
    }

    public boolean changesMembers() {
        return Stream.of(apps, groups, scaleBy, version).anyMatch(Optional::isPresent);
    }
}
