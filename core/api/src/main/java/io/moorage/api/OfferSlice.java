package io.moorage.api;

import io.moorage.api.Value.Ranges;
import io.moorage.api.Value.Scalar;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A fixed offer size that a framework requests instead of whole agents. The rest of each agent remains available to
 * other frameworks.
 *
 * @param size the amount of each resource in one offer; for ports, the number of ports. Must be non-empty, with
 *     positive amounts
 * @param count the maximum number of such offers outstanding at a time
 */
@Experimental
public record OfferSlice(SortedMap<String, Scalar> size, int count) {
    public static final int COUNT_MAX = 10_000;

    public OfferSlice {
        size = Collections.unmodifiableSortedMap(new TreeMap<>(size));
        if (size.isEmpty() || size.values().stream().anyMatch(amount -> amount.thousandths() <= 0)) {
            throw new IllegalArgumentException(
                    "An offer slice must specify at least one resource, and at least 0.001 of each; got %s."
                            .formatted(size));
        }
        if (count < 1 || count > COUNT_MAX) {
            throw new IllegalArgumentException(
                    "A framework can hold 1 to %d slices at a time; got %d.".formatted(COUNT_MAX, count));
        }
    }

    /** Returns a slice whose size is the scalar amounts of the given resources. */
    public static OfferSlice of(Resources scalars, int count) {
        var size = new TreeMap<String, Scalar>();
        scalars.scalars().byName().forEach((name, value) -> size.put(name, (Scalar) value));
        return new OfferSlice(size, count);
    }

    /**
     * Selects one slice from the given resources, or returns empty if they are insufficient. Prefers reserved resources
     * and the lowest ports. Persistent volumes are included, because other roles cannot use them.
     */
    public Optional<Resources> cut(Resources some) {
        var wanted = Resources.NONE;
        for (var entry : size.entrySet()) {
            var value = entry.getKey().equals(Resources.PORTS)
                    ? lowest(
                            some.flattened().ports(),
                            Math.ceilDiv(entry.getValue().thousandths(), 1000))
                    : entry.getValue();
            wanted = wanted.with(entry.getKey(), value);
        }
        return missesPorts(wanted)
                ? Optional.empty()
                : some.find(wanted).map(found -> found.plus(some.persistentVolumes()));
    }

    private boolean missesPorts(Resources wanted) {
        var asked = size.get(Resources.PORTS);
        return asked != null && wanted.ports().count() * 1000 < asked.thousandths();
    }

    private static Ranges lowest(Ranges ports, long count) {
        List<Ranges.Range> kept = new ArrayList<>();
        long missing = count;
        for (var range : ports.ranges()) {
            if (missing > 0) {
                var part = new Ranges.Range(range.begin(), Math.min(range.end(), range.begin() + missing - 1));
                kept.add(part);
                missing -= part.count();
            }
        }
        return new Ranges(kept);
    }
}
