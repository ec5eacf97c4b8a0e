package io.moorage.pools.growth;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the type of a new machine by filling one machine of each candidate type with waiting tasks.
 *
 * @param later tasks of later demands that could share the machine
 */
record TypeChoice(Catalog catalog, Collection<Waiting> later) {
    /** The number of shortages that count in the choice. */
    private static final int LOOKAHEAD = 256;

    /** Equal tasks that have no machine. */
    record Waiting(Catalog.Item item, int count) {}

    /** What to minimize. */
    enum Goal {
        COST,
        MACHINES
    }

    private record Rated(Catalog.Entry entry, double work, double size) {
        /** A float, so that rounding errors do not decide between types with proportional prices. */
        float costPerWork() {
            return (float) (entry.type.pricePerHour() / work);
        }
    }

    Optional<Catalog.Entry> best(Stream<Catalog.Entry> candidates, List<Waiting> own, Goal goal) {
        Comparator<Rated> cheapest = Comparator.comparingDouble(Rated::costPerWork);
        Comparator<Rated> mostWork = Comparator.comparingDouble(rated -> -rated.work());
        var order = goal == Goal.COST ? cheapest.thenComparing(mostWork) : mostWork.thenComparing(cheapest);
        return candidates
                .map(entry -> {
                    var free = entry.size.clone();
                    double work = fill(entry, free, own);
                    return new Rated(
                            entry,
                            goal == Goal.COST ? work + fill(entry, free, later) : work,
                            catalog.weight(entry.size));
                })
                // Every type gets an attempt before one that has failed gets another.
                .min(Comparator.<Rated>comparingInt(rated -> rated.entry().setbacks())
                        .thenComparing(order)
                        .thenComparingDouble(Rated::size))
                .map(Rated::entry);
    }

    private static double fill(Catalog.Entry entry, long[] free, Collection<Waiting> tasks) {
        double work = 0;
        var remaining = tasks.iterator();
        for (int i = 0; i < LOOKAHEAD && remaining.hasNext(); i++) {
            var waiting = remaining.next();
            if (waiting.item().entries.contains(entry)) {
                work += waiting.item().take(free, waiting.count()) * waiting.item().weight;
            }
        }
        return work;
    }
}
