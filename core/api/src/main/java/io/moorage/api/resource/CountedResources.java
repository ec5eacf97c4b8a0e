package io.moorage.api.resource;

import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.Value.Scalar;
import java.util.ArrayList;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The rules for custom resources that agents have as sets or ranges. A definition requests a number of their items.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class CountedResources {
    private static final String VARIABLE_PREFIX = "MOOR_RESOURCE_";

    private CountedResources() {}

    /** Returns whether any custom resource is a set or a range. */
    public static boolean anyIn(Resources some) {
        for (var entry : some.flattened().byName().entrySet()) {
            if (isCounted(entry.getKey(), entry.getValue())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the resources summed by name, with each custom set and range replaced by the number of its items. */
    public static Resources asAmounts(Resources some) {
        var plain = some.flattened();
        if (!anyIn(plain)) {
            return plain;
        }
        var amounts = new TreeMap<>(plain.byName());
        amounts.replaceAll((name, value) -> isCounted(name, value) ? Scalar.of((double) count(value)) : value);
        return new Resources(amounts);
    }

    /** Returns {@code wanted} with the first free items in place of each amount of a set or range, rounded up. */
    public static Resources choose(Resources wanted, Resources free) {
        var chosen = wanted;
        for (var entry : free.flattened().byName().entrySet()) {
            long count = Math.ceilDiv(wanted.thousandths(entry.getKey()), 1000);
            if (count > 0 && isCounted(entry.getKey(), entry.getValue()) && count <= count(entry.getValue())) {
                chosen = chosen.with(entry.getKey(), first(entry.getValue(), count));
            }
        }
        return chosen;
    }

    /** Returns a task's items as variables, such as {@code MOOR_RESOURCE_SLOTS=a,b} or {@code MOOR_RESOURCE_VLANS=7,10-12}. */
    public static SortedMap<String, String> variables(Resources held) {
        var variables = new TreeMap<String, String>();
        held.flattened().byName().forEach((name, value) -> {
            if (isCounted(name, value)) {
                variables.put(
                        VARIABLE_PREFIX + name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_"), text(value));
            }
        });
        return variables;
    }

    private static boolean isCounted(String name, Value value) {
        return !(value instanceof Scalar) && !Resources.BUILT_IN.contains(name);
    }

    private static long count(Value value) {
        return switch (value) {
            case Value.Items set -> set.items().size();
            case Value.Ranges ranges -> Math.min(ranges.count(), Integer.MAX_VALUE);
            case Value.Scalar scalar -> 0;
            case Value.Text text -> 0;
        };
    }

    private static Value first(Value value, long count) {
        if (value instanceof Value.Items set) {
            return new Value.Items(
                    new TreeSet<>(set.items().stream().limit(count).toList()));
        }
        var taken = new ArrayList<Value.Range>();
        long left = count;
        for (var range : ((Value.Ranges) value).ranges()) {
            long size = Math.min(left, range.count());
            if (size > 0) {
                taken.add(new Value.Range(range.begin(), range.begin() + size - 1));
            }
            left -= size;
        }
        return new Value.Ranges(taken);
    }

    private static String text(Value value) {
        return value instanceof Value.Items set
                ? String.join(",", set.items())
                : ((Value.Ranges) value)
                        .ranges().stream()
                                .map(range -> range.begin() + (range.count() == 1 ? "" : "-" + range.end()))
                                .collect(Collectors.joining(","));
    }
}
