package io.moorage.pools.growth;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The tasks that are assigned to starting and planned machines, first fit in the order of the requests. */
final class Packing {
    private final List<Bin> bins;
    private final Map<String, Use> added;

    /** A machine with its remaining room. It is immutable, so that copies of a packing can share it. */
    static final class Bin {
        final Catalog.Entry entry;
        final boolean planned;
        final List<DemandKey> demands;
        private final long[] free;

        private Bin(Catalog.Entry entry, boolean planned, List<DemandKey> demands, long[] free) {
            this.entry = entry;
            this.planned = planned;
            this.demands = demands;
            this.free = free;
        }
    }

    private record Use(int machines, double cost) {}

    Packing(List<Catalog.Entry> starting) {
        bins = new ArrayList<>();
        added = new HashMap<>();
        starting.forEach(entry -> bins.add(new Bin(entry, false, List.of(), entry.size)));
    }

    Packing(Packing other) {
        bins = new ArrayList<>(other.bins);
        added = new HashMap<>(other.added);
    }

    /** Places tasks on the machines so far, and returns how many fit. */
    int place(Catalog.Item item, int wanted) {
        int placed = 0;
        for (int i = 0; i < bins.size() && placed < wanted; i++) {
            placed += hasBetterType(item, bins.get(i).entry) ? 0 : fill(i, item, wanted - placed);
        }
        return placed;
    }

    /** Work does not wait for a machine of a type that has failed to start while its pool has a more reliable one. */
    private boolean hasBetterType(Catalog.Item item, Catalog.Entry entry) {
        return entry.setbacks() > 0
                && item.entries.stream()
                        .anyMatch(other -> other.supply
                                        .spec()
                                        .id()
                                        .equals(entry.supply.spec().id())
                                && other.setbacks() < entry.setbacks()
                                && obstacle(other).isEmpty());
    }

    /** Plans a machine, places tasks on it, and returns how many fit. */
    int placeOnNew(Catalog.Entry entry, Catalog.Item item, int wanted) {
        add(entry);
        return fill(bins.size() - 1, item, wanted);
    }

    void add(Catalog.Entry entry) {
        var use = use(entry.supply);
        added.put(entry.supply.spec().id(), new Use(use.machines() + 1, use.cost() + entry.type.pricePerHour()));
        bins.add(new Bin(entry, true, List.of(), entry.size));
    }

    private int fill(int index, Catalog.Item item, int wanted) {
        var bin = bins.get(index);
        if (item.fitting(bin.free, 1) < 1 || !item.entries.contains(bin.entry)) {
            return 0;
        }
        var free = bin.free.clone();
        int taken = item.take(free, wanted);
        var demands = bin.planned
                ? Stream.concat(bin.demands.stream(), Stream.of(item.demand)).toList()
                : bin.demands;
        bins.set(index, new Bin(bin.entry, bin.planned, demands, free));
        return taken;
    }

    /** Returns what prevents renting one more machine of the type. */
    Optional<Obstacle> obstacle(Catalog.Entry entry) {
        var supply = entry.supply;
        var use = use(supply);
        double cost = supply.costPerHour() + use.cost() + entry.type.pricePerHour();
        if (supply.failing().contains(entry.type.name())) {
            return Optional.of(Obstacle.PROVIDER);
        }
        if (supply.machines() + use.machines() >= supply.spec().max()) {
            return Optional.of(Obstacle.MAXIMUM);
        }
        return supply.spec().affords(cost) ? Optional.empty() : Optional.of(Obstacle.BUDGET);
    }

    int plannedIn(Supply supply) {
        return use(supply).machines();
    }

    double plannedCost() {
        return planned().mapToDouble(bin -> bin.entry.type.pricePerHour()).sum();
    }

    int plannedSetbacks() {
        return planned().mapToInt(bin -> bin.entry.setbacks()).sum();
    }

    Stream<Bin> planned() {
        return bins.stream().filter(bin -> bin.planned);
    }

    private Use use(Supply supply) {
        return added.getOrDefault(supply.spec().id(), new Use(0, 0));
    }
}
