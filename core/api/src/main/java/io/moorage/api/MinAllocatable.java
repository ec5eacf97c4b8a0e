package io.moorage.api;

import io.moorage.api.Value.Scalar;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The minimum size of an offer, as in Mesos' {@code --min_allocatable_resources}.
 *
 * @param anyOf alternative sets of amounts by resource name, summed over all kinds. An offer must satisfy at least one
 *     set completely. If the list is empty, any scalar resource suffices
 */
@Experimental
public record MinAllocatable(List<SortedMap<String, Scalar>> anyOf) {
    public static final int SETS_MAX = 16;
    private static final Pattern AMOUNT = Pattern.compile("\\s*([^:;|\\s]+)\\s*:\\s*(\\d{1,12}(?:\\.\\d{1,6})?)\\s*");

    /** The Mesos default. */
    public static final MinAllocatable DEFAULT = parse("cpus:0.01|mem:32");

    public MinAllocatable {
        var sets = new ArrayList<SortedMap<String, Scalar>>();
        for (var set : anyOf) {
            sets.add(Collections.unmodifiableSortedMap(new TreeMap<>(set)));
        }
        anyOf = List.copyOf(sets);
        boolean isEmpty = anyOf.stream().anyMatch(SortedMap::isEmpty);
        if (isEmpty || anyOf.size() > SETS_MAX) {
            throw new IllegalArgumentException(
                    "Minimum allocatable resources must be at most %d sets of amounts, none of them empty; got %s."
                            .formatted(SETS_MAX, anyOf));
        }
    }

    /**
     * Parses alternatives such as {@code cpus:0.01|mem:32}, or combined amounts such as {@code cpus:1;mem:256}. An
     * empty string sets no minimum.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static MinAllocatable parse(String text) {
        var sets = new ArrayList<SortedMap<String, Scalar>>();
        for (var part : text.isBlank() ? new String[0] : text.split("\\|", -1)) {
            var set = new TreeMap<String, Scalar>();
            for (var amount : part.split(";", -1)) {
                var read = AMOUNT.matcher(amount);
                if (!read.matches()) {
                    throw new IllegalArgumentException(
                            "'%s' is not a resource amount. Example: cpus:0.01|mem:32.".formatted(amount.strip()));
                }
                set.put(read.group(1), Scalar.of(Double.parseDouble(read.group(2))));
            }
            sets.add(set);
        }
        return new MinAllocatable(sets);
    }

    /** Returns whether the resources meet the minimum. Shared resources do not count, because they are always available. */
    public boolean reachedBy(Resources some) {
        var all = some.exclusive().flattened();
        return anyOf.isEmpty()
                ? !all.scalars().isEmpty()
                : anyOf.stream()
                        .anyMatch(set -> set.entrySet().stream()
                                .allMatch(entry -> all.thousandths(entry.getKey())
                                        >= entry.getValue().thousandths()));
    }

    /** Returns the form that {@link #parse} accepts. */
    @Override
    public String toString() {
        return anyOf.stream()
                .map(set -> set.entrySet().stream()
                        .map(amount -> amount.getKey() + ":" + amount.getValue())
                        .collect(Collectors.joining(";")))
                .collect(Collectors.joining("|"));
    }
}
