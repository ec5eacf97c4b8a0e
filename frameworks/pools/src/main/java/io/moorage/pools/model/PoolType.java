package io.moorage.pools.model;

import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.machine.MachineType;
import java.util.Map;
import java.util.TreeMap;

/** A machine type of a pool. */
public record PoolType(
        String name,
        Map<String, Double> resources,
        double pricePerHour,
        boolean interruptible,
        Map<String, String> settings) {
    /** Returns the type as its provider sees it. */
    public MachineType machineType() {
        var scalars = new TreeMap<String, Value>();
        resources.forEach((resource, amount) -> scalars.put(resource, Value.Scalar.of(amount)));
        return new MachineType(name, Resources.of(scalars), interruptible, settings);
    }
}
