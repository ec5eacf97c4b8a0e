package io.moorage.applications;

import io.moorage.workload.route.PublicAddresses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The volumes, routes and ports that pass from one workload to another in a release, and the order that this needs. */
final class HandOvers {
    private final Map<String, Part> target = new LinkedHashMap<>();
    private final Map<String, Set<String>> waits = new HashMap<>();
    private final Map<String, Set<String>> stopsFirst = new HashMap<>();
    private final Map<String, Set<String>> givers = new HashMap<>();
    private final List<String> fromObsolete = new ArrayList<>();

    /** @param holders the definitions that may be running now. A workload may have several. */
    HandOvers(List<Part> parts, List<Part> holders) {
        parts.forEach(part -> target.put(part.name(), part));
        var volumes = released(holders, Part::writtenVolumes);
        var addresses = released(holders, part -> PublicAddresses.claims(part.definition()));
        var kept = new HashSet<List<String>>();
        holders.forEach(holder -> holder.writtenVolumes().forEach(volume -> kept.add(List.of(holder.name(), volume))));
        for (var part : volumes.isEmpty() ? List.<Part>of() : parts) {
            for (var volume : part.writtenVolumes()) {
                volumes.getOrDefault(volume, List.of()).stream()
                        .filter(giver ->
                                !giver.isJob() && !kept.contains(List.of(part.name(), volume)) && sameRole(part, giver))
                        .forEach(giver -> addVolume(part, giver, volume));
            }
        }
        for (var part : addresses.isEmpty() ? List.<Part>of() : parts) {
            for (var claim : PublicAddresses.claims(part.definition())) {
                addresses.getOrDefault(claim, List.of()).forEach(giver -> addAddress(part, giver, claim));
            }
        }
    }

    private static boolean sameRole(Part one, Part other) {
        return !one.definition().has("role")
                || !other.definition().has("role")
                || one.definition().get("role").equals(other.definition().get("role"));
    }

    /** Returns, for each thing, the workloads that have it now and lack it afterwards. */
    private Map<String, List<Part>> released(List<Part> holders, Function<Part, Set<String>> things) {
        var released = new HashMap<String, List<Part>>();
        for (var holder : holders) {
            var next = Optional.ofNullable(target.get(holder.name()));
            if (next.filter(part -> part.definition().equals(holder.definition()))
                    .isEmpty()) {
                var keeps = next.map(things).orElse(Set.of());
                things.apply(holder).stream()
                        .filter(thing -> !keeps.contains(thing))
                        .forEach(thing -> released.computeIfAbsent(thing, key -> new ArrayList<>())
                                .add(holder));
            }
        }
        return released;
    }

    /** A volume has one writer, so the giver goes first. */
    private void addVolume(Part taker, Part giver, String volume) {
        add(givers, taker.name(), giver.name());
        if (!target.containsKey(giver.name())) {
            add(stopsFirst, taker.name(), giver.name());
            fromObsolete.add(needsPrune(taker, giver, "volume '%s'".formatted(volume)));
        } else if (waitsFor(giver.name(), taker.name(), new HashSet<>())) {
            throw new InvalidReleaseException(
                    taker,
                    "takes the volume '%s' from '%s', which in turn waits for it. Move the volume in two releases."
                            .formatted(volume, giver.name()));
        } else {
            add(waits, taker.name(), giver.name());
        }
    }

    /** The giver keeps the traffic until it changes, so the taker goes first if it can. */
    private void addAddress(Part taker, Part giver, String claim) {
        add(givers, taker.name(), giver.name());
        if (!target.containsKey(giver.name())) {
            fromObsolete.add(needsPrune(taker, giver, claim));
        } else if (!waitsFor(taker.name(), giver.name(), new HashSet<>())) {
            add(waits, giver.name(), taker.name());
        }
    }

    private static String needsPrune(Part taker, Part giver, String thing) {
        return "'%s' needs the %s of '%s', which the files no longer define. To remove that, pass --prune."
                .formatted(taker.name(), thing, giver.name());
    }

    private boolean waitsFor(String name, String other, Set<String> visited) {
        return name.equals(other)
                || (visited.add(name)
                        && Optional.ofNullable(target.get(name)).stream()
                                .flatMap(this::waitsOf)
                                .anyMatch(next -> waitsFor(next, other, visited)));
    }

    private static void add(Map<String, Set<String>> map, String key, String value) {
        map.computeIfAbsent(key, any -> new TreeSet<>()).add(value);
    }

    /** Returns why the release cannot work unless it prunes. */
    Optional<String> needsPrune() {
        return fromObsolete.stream().findFirst();
    }

    /** Returns the parts that must be ready before this one changes. */
    Stream<String> waitsOf(Part part) {
        return Stream.concat(part.after().stream(), waits.getOrDefault(part.name(), Set.of()).stream());
    }

    /** Returns the obsolete workloads that must be gone before the part changes. */
    Set<String> stopsFirst(Part part) {
        return stopsFirst.getOrDefault(part.name(), Set.of());
    }

    /** Returns all workloads from which the part takes something. */
    List<String> givers(Part part) {
        return List.copyOf(givers.getOrDefault(part.name(), Set.of()));
    }
}
