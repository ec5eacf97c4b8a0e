package io.moorage.workload.offer;

import io.moorage.api.Resources;
import io.moorage.api.Stable;
import io.moorage.api.Value.Scalar;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The scalar resources of one task.
 *
 * @param cpus the CPUs in cores
 * @param mem the memory in MiB
 * @param disk the disk space in MiB
 * @param others GPUs and custom resources by name; zero amounts are dropped
 */
@Stable
public record Sizes(double cpus, double mem, double disk, SortedMap<String, Scalar> others) {
    public Sizes {
        var positive = new TreeMap<>(others);
        positive.values().removeIf(amount -> amount.thousandths() == 0);
        others = positive.isEmpty() ? Collections.emptySortedMap() : Collections.unmodifiableSortedMap(positive);
    }

    public Sizes(double cpus, double mem, double disk) {
        this(cpus, mem, disk, Collections.emptySortedMap());
    }

    /** Returns the number of GPUs that the task can use. A share of a GPU counts as one. */
    public int gpus() {
        return (int) Math.ceil(gpuAmount().units());
    }

    /** Returns the requested amount of GPUs, which may be a fraction. */
    public Scalar gpuAmount() {
        return others.getOrDefault(Resources.GPUS, new Scalar(0));
    }

    public Resources toResources() {
        var basic = Resources.of(cpus, mem, disk);
        return others.isEmpty() ? basic : basic.plus(Resources.of(others));
    }
}
