package io.moorage.pools.growth;

import io.moorage.api.machine.Shortage;
import io.moorage.api.machine.SupplyNote;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The pure function from shortages and pools to the machines to rent. Shortages are served in the master's order. */
public final class Growth {
    private final Catalog catalog;
    private final Set<DemandKey> paused;
    private final Instant now;
    private final Set<String> gangRegions = new TreeSet<>();
    private final Set<String> limitedPools = new TreeSet<>();
    private Packing packing;

    private record Need(Shortage shortage, List<List<Catalog.Item>> options) {}

    private record Attempt(Packing packing, List<Catalog.Item> items, int placed, Set<Obstacle> obstacles) {
        boolean complete() {
            return obstacles.isEmpty();
        }
    }

    private Growth(List<Supply> supplies, Set<DemandKey> paused, Instant now) {
        this.paused = paused;
        this.now = now;
        catalog = new Catalog(supplies);
        // In the order of the requests, the same shortages pack as they did when the machines were chosen.
        packing =
                new Packing(supplies.stream()
                        .flatMap(supply -> supply.starting().stream()
                                .flatMap(machine -> catalog
                                        .find(supply, machine.type())
                                        .map(entry -> Map.entry(machine.sequence(), entry))
                                        .stream()))
                        .sorted(Map.Entry.comparingByKey())
                        .map(Map.Entry::getValue)
                        .toList());
    }

    /**
     * Plans the machines to rent.
     *
     * @param paused the demands for which nothing more is rented, because they left earlier machines unused
     */
    public static Plan plan(List<Shortage> shortages, List<Supply> supplies, Set<DemandKey> paused, Instant now) {
        var growth = new Growth(supplies, paused, now);
        var notes = growth.serve(shortages);
        supplies.forEach(growth::reachMinimum);
        var orders = growth.packing
                .planned()
                .map(bin -> new Plan.Order(bin.entry.supply.spec(), bin.entry.type, Set.copyOf(bin.demands)))
                .toList();
        return new Plan(orders, notes, growth.gangRegions, growth.limitedPools);
    }

    private List<SupplyNote> serve(List<Shortage> shortages) {
        var needs = shortages.stream()
                .map(shortage -> new Need(
                        shortage,
                        shortage.options().stream()
                                .map(option -> catalog.items(DemandKey.of(shortage), option))
                                .toList()))
                .toList();
        var unserved = unserved(needs);
        var notes = new ArrayList<SupplyNote>();
        for (int i = 0; i < needs.size(); i++) {
            notes.add(serve(
                    needs.get(i),
                    new TypeChoice(catalog, unserved.tailMap(i + 1).values())));
        }
        return notes;
    }

    /** Returns the single tasks that the starting machines cannot take, by the index of their shortage. */
    private SortedMap<Integer, TypeChoice.Waiting> unserved(List<Need> needs) {
        var trial = new Packing(packing);
        var unserved = new TreeMap<Integer, TypeChoice.Waiting>();
        for (int i = 0; i < needs.size(); i++) {
            var need = needs.get(i);
            if (!need.shortage().together() && !need.options().isEmpty()) {
                for (var item : need.options().getFirst()) {
                    int left = item.count - trial.place(item, item.count);
                    if (left > 0
                            && item.entries.stream()
                                    .anyMatch(entry -> objection(need.shortage(), item, entry)
                                            .isEmpty())) {
                        unserved.putIfAbsent(i, new TypeChoice.Waiting(item, left));
                    }
                }
            }
        }
        return unserved;
    }

    private SupplyNote serve(Need need, TypeChoice choice) {
        var shortage = need.shortage();
        if (need.options().isEmpty()) {
            return note(shortage, 0, Set.of(Obstacle.NO_TYPE));
        }
        if (!shortage.together()) {
            var attempt = attempt(packing, shortage, need.options().getFirst(), choice, TypeChoice.Goal.COST);
            return note(shortage, attempt.placed(), attempt.obstacles());
        }
        var attempts = new ArrayList<Attempt>();
        for (var items : need.options()) {
            // Larger machines may fit under a maximum that the cheapest ones exceed.
            for (var goal : TypeChoice.Goal.values()) {
                attempts.add(attempt(new Packing(packing), shortage, items, choice, goal));
                if (attempts.getLast().complete()) {
                    break;
                }
            }
        }
        var best = attempts.stream()
                .filter(Attempt::complete)
                .min(Comparator.<Attempt>comparingInt(
                                attempt -> attempt.packing().plannedSetbacks())
                        .thenComparingDouble(attempt -> attempt.packing().plannedCost())
                        .thenComparingLong(
                                attempt -> attempt.packing().planned().count()));
        if (best.isEmpty()) {
            return note(
                    shortage,
                    0,
                    attempts.stream()
                            .flatMap(attempt -> attempt.obstacles().stream())
                            .collect(Collectors.toSet()));
        }
        packing = best.get().packing();
        best.get()
                .items()
                .forEach(item -> item.entries.forEach(
                        entry -> gangRegions.add(entry.supply.spec().region())));
        return note(shortage, best.get().placed(), Set.of());
    }

    private Attempt attempt(
            Packing into, Shortage shortage, List<Catalog.Item> items, TypeChoice choice, TypeChoice.Goal goal) {
        int placed = 0;
        var obstacles = new HashSet<Obstacle>();
        for (int i = 0; i < items.size(); i++) {
            var item = items.get(i);
            Function<Catalog.Entry, Optional<Obstacle>> obstacle =
                    entry -> objection(shortage, item, entry).or(() -> into.obstacle(entry));
            int left = item.count - into.place(item, item.count);
            while (left > 0) {
                var own = new ArrayList<>(List.of(new TypeChoice.Waiting(item, left)));
                items.subList(i + 1, items.size())
                        .forEach(other -> own.add(new TypeChoice.Waiting(other, other.count)));
                int setbacksMax = item.entries.stream()
                        .filter(entry -> obstacle.apply(entry)
                                .filter(found -> found == Obstacle.BUDGET && entry.supply.mayFreeBudget())
                                .isPresent())
                        .mapToInt(Catalog.Entry::setbacks)
                        .min()
                        .orElse(Integer.MAX_VALUE);
                // Repeating a cheap type that fails would keep the budget from a dearer one for good.
                var type = choice.best(
                        item.entries.stream()
                                .filter(entry -> obstacle.apply(entry).isEmpty() && entry.setbacks() <= setbacksMax),
                        own,
                        goal);
                if (type.isEmpty()) {
                    item.entries.forEach(entry -> obstacle.apply(entry).ifPresent(found -> {
                        obstacles.add(found);
                        if (found == Obstacle.MAXIMUM || found == Obstacle.BUDGET) {
                            limitedPools.add(entry.supply.spec().id());
                        }
                    }));
                    if (item.entries.isEmpty()) {
                        obstacles.add(Obstacle.NO_TYPE);
                    }
                    break;
                }
                left -= into.placeOnNew(type.get(), item, left);
            }
            placed += item.count - left;
        }
        return new Attempt(into, items, placed, obstacles);
    }

    /** Returns why this shortage does not justify a machine of the type. */
    private Optional<Obstacle> objection(Shortage shortage, Catalog.Item item, Catalog.Entry entry) {
        if (paused.contains(item.demand)) {
            return Optional.of(Obstacle.UNUSED);
        }
        var misfit = entry.supply.misfits().get(item.demand);
        // If the type is now known to be too small, that explains the misfit and the other types are worth a try.
        if (misfit != null
                && catalog.find(entry.supply, misfit.type())
                        .filter(item.entries::contains)
                        .isPresent()) {
            return Optional.of(misfit.certain() ? Obstacle.MISFIT : Obstacle.JOINED);
        }
        var boot = entry.supply.boot();
        // The expected start is that of the first task. A long queue of short tasks always has one that starts soon.
        boolean holdsForAll = shortage.together()
                || item.count == 1
                || now.isBefore(shortage.since().plus(boot));
        return shortage.expectedStart()
                .filter(start -> holdsForAll && start.isBefore(now.plus(boot)) && start.isAfter(now.minus(boot)))
                .map(start -> Obstacle.SOON);
    }

    private void reachMinimum(Supply supply) {
        if (limitedPools.contains(supply.spec().id()) && supply.machines() > supply.staying()) {
            return; // The waiting work needs the budget that the leaving machines will free.
        }
        while (supply.staying() + packing.plannedIn(supply) < supply.spec().min()) {
            var cheapest = supply.spec().types().stream()
                    .flatMap(type -> catalog.find(supply, type.name()).stream())
                    .filter(entry -> packing.obstacle(entry).isEmpty())
                    .min(Comparator.comparingInt(Catalog.Entry::setbacks)
                            .thenComparingDouble(entry -> entry.type.pricePerHour()));
            if (cheapest.isEmpty()) {
                return;
            }
            packing.add(cheapest.get());
        }
    }

    private static SupplyNote note(Shortage shortage, int placed, Set<Obstacle> obstacles) {
        var causes = obstacles.stream().sorted().map(Obstacle::cause).collect(Collectors.joining("; "));
        var message = obstacles.isEmpty()
                ? "A machine is starting for this work."
                : placed > 0
                        ? "A machine is starting for %d of the tasks. No more will be rented now: %s."
                                .formatted(placed, causes)
                        : "No machine will be rented now: %s.".formatted(causes);
        return new SupplyNote(shortage.frameworkId(), shortage.demandId(), placed > 0, message);
    }
}
