package io.moorage.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An agent's description of a resource that has units.
 *
 * @param devices for {@link UnitPolicy#ONE_DEVICE}, the number of units that the master may assign on each device
 * @param unhealthy for {@link UnitPolicy#SHARED}, the {@linkplain TaskInfo#devices devices} that have tasks but take no more
 */
@Experimental
public record UnitLayout(UnitPolicy policy, SortedMap<String, Integer> devices, SortedSet<String> unhealthy) {
    public UnitLayout {
        devices = Collections.unmodifiableSortedMap(new TreeMap<>(devices));
        unhealthy = Collections.unmodifiableSortedSet(new TreeSet<>(unhealthy));
    }

    /** Returns a layout that lists no devices. */
    public static UnitLayout of(UnitPolicy policy) {
        return new UnitLayout(policy, new TreeMap<>(), new TreeSet<>());
    }
}
