package io.moorage.pools.model;

import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.machine.MachineType;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** A machine type of a pool. */
public record PoolType(
        String name,
        Map<String, Double> resources,
        double pricePerHour,
        boolean interruptible,
        Map<String, String> settings) {
    private static final double AMOUNT_MIN = 0.001;

    /** Returns the type as its provider sees it. */
    public MachineType machineType() {
        var scalars = new TreeMap<String, Value>();
        resources.forEach((resource, amount) -> scalars.put(resource, Value.Scalar.of(amount)));
        return new MachineType(name, Resources.of(scalars), interruptible, settings);
    }

    PoolType less(Resources taken) {
        var left = new HashMap<String, Double>();
        resources.forEach(
                (resource, amount) -> left.put(resource, Math.max(AMOUNT_MIN, amount - taken.units(resource))));
        return new PoolType(name, left, pricePerHour, interruptible, settings);
    }
}
