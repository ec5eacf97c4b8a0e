package io.moorage.pools.growth;

import io.moorage.api.Resources;
import io.moorage.api.machine.Shortage;
import io.moorage.pools.model.PoolType;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The machine types of all pools. Amounts are arrays of thousandths, so that packing thousands of tasks is cheap. */
final class Catalog {
    private final List<String> resources;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final long[] largest;

    /** One type of one pool. */
    static final class Entry {
        final Supply supply;
        final PoolType type;
        final long[] size;

        private Entry(Supply supply, PoolType type, long[] size) {
            this.supply = supply;
            this.type = type;
            this.size = size;
        }

        int setbacks() {
            return supply.setbacks().getOrDefault(type.name(), 0);
        }
    }

    /** Equal tasks of one demand. */
    static final class Item {
        final DemandKey demand;
        final long[] each;
        final int count;
        final int perAgentMax;
        final Set<Entry> entries;

        /** The dominant share of one task in the largest amounts of any type: a measure of work that all types share. */
        final double weight;

        private Item(DemandKey demand, long[] each, Shortage.Tasks tasks, Set<Entry> entries, double weight) {
            this.demand = demand;
            this.each = each;
            this.count = tasks.count();
            this.perAgentMax = tasks.perAgentMax();
            this.entries = entries;
            this.weight = weight;
        }

        /** Takes room for up to {@code wanted} tasks out of {@code free}, and returns their number. */
        int take(long[] free, int wanted) {
            int taken = fitting(free, wanted);
            for (int i = 0; i < each.length; i++) {
                free[i] -= each[i] * taken;
            }
            return taken;
        }

        int fitting(long[] free, int wanted) {
            long fitting = Math.min(wanted, perAgentMax);
            for (int i = 0; i < each.length && fitting > 0; i++) {
                if (each[i] > 0) {
                    fitting = Math.min(fitting, free[i] / each[i]);
                }
            }
            return (int) fitting;
        }
    }

    Catalog(List<Supply> supplies) {
        resources = supplies.stream()
                .flatMap(supply -> supply.spec().types().stream())
                .flatMap(type -> type.resources().keySet().stream())
                .distinct()
                .sorted()
                .toList();
        largest = new long[resources.size()];
        for (var supply : supplies) {
            for (var type : supply.spec().types()) {
                var size = amounts(type.machineType().resources());
                Arrays.setAll(largest, i -> Math.max(largest[i], size[i]));
                entries.put(supply.spec().templateId(type.name()), new Entry(supply, type, size));
            }
        }
    }

    Optional<Entry> find(Supply supply, String type) {
        return Optional.ofNullable(entries.get(supply.spec().templateId(type)));
    }

    /** Returns the tasks of an option, the largest first. */
    List<Item> items(DemandKey demand, Shortage.Option option) {
        return option.tasks().stream()
                .map(tasks -> item(demand, tasks))
                .sorted(Comparator.comparingDouble(item -> -item.weight))
                .toList();
    }

    private Item item(DemandKey demand, Shortage.Tasks tasks) {
        var each = amounts(tasks.each());
        // A pool may have changed since the survey was requested.
        var suitable = new LinkedHashSet<Entry>();
        tasks.templates().stream().map(entries::get).filter(Objects::nonNull).forEach(suitable::add);
        var item = new Item(demand, each, tasks, suitable, weight(each));
        suitable.removeIf(entry -> item.fitting(entry.size, 1) < 1);
        return item;
    }

    double weight(long[] amounts) {
        double share = Double.MIN_NORMAL;
        for (int i = 0; i < amounts.length; i++) {
            share = Math.max(share, (double) amounts[i] / largest[i]);
        }
        return share;
    }

    private long[] amounts(Resources scalars) {
        return resources.stream().mapToLong(scalars::thousandths).toArray();
    }
}
