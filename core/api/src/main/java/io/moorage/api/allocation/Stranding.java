package io.moorage.api.allocation;

import io.moorage.api.DevicePool;
import io.moorage.api.Devices;
import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.UnitPolicy;
import io.moorage.api.demand.Shape;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An estimate of how much of an agent's free GPUs, or other units, typical tasks cannot use. It follows fragmentation gradient descent
 * (Weng et al., "Beware of Fragmentation", USENIX ATC 2023), in which a task size can use the devices that have room for it if one such
 * task fits the agent. Half of the estimate is that measure. The other half counts only as much as the agent's CPUs and memory could
 * serve, which notices a shortage of those several tasks earlier.
 */
@Experimental
public final class Stranding {
    private final Map<String, List<Size>> sizes = new HashMap<>();

    /** One typical task. Amounts are in thousandths, and {@code weight} is its fraction of the tasks that use the resource. */
    private record Size(long amount, double cpus, double mem, double weight) {}

    /** Takes the usual sizes of tasks, each with its frequency as the count. */
    public Stranding(List<Shape> typical) {
        var counts = new HashMap<String, Double>();
        for (var shape : typical) {
            shape.resources()
                    .byName()
                    .keySet()
                    .forEach(name -> counts.merge(name, (double) shape.count(), Double::sum));
        }
        counts.keySet().removeAll(Resources.BUILT_IN);
        counts.forEach((name, count) -> sizes.put(
                name,
                typical.stream()
                        .filter(shape -> shape.resources().thousandths(name) > 0)
                        .map(shape -> new Size(
                                shape.resources().thousandths(name),
                                Math.max(1, shape.resources().thousandths(Resources.CPUS)),
                                Math.max(1, shape.resources().thousandths(Resources.MEM)),
                                shape.count() / count))
                        .toList()));
    }

    /** Returns how many more thousandths of a unit are stranded once the task runs on the agent. Both bundles are plain. */
    public long increase(Resources free, Devices devices, Resources task) {
        long cpus = free.thousandths(Resources.CPUS);
        long mem = free.thousandths(Resources.MEM);
        double increase = 0;
        for (var entry : devices.pools().entrySet()) {
            var typical = sizes.getOrDefault(entry.getKey(), List.of());
            if (!typical.isEmpty()) {
                var pool = entry.getValue();
                long amount = free.thousandths(entry.getKey());
                long taken = task.thousandths(entry.getKey());
                increase += usable(typical, pool, amount, cpus, mem)
                        - taken
                        - usable(
                                typical,
                                taken == 0 ? pool : pool.after(taken, false),
                                amount - taken,
                                cpus - task.thousandths(Resources.CPUS),
                                mem - task.thousandths(Resources.MEM));
            }
        }
        return Math.round(increase);
    }

    private static double usable(List<Size> typical, DevicePool pool, long free, long cpus, long mem) {
        long whole = pool.policy() == UnitPolicy.WHOLE ? free : pool.wholeUnits(false) * DevicePool.UNIT;
        var rooms = new long[pool.devices().size()];
        Arrays.setAll(rooms, at -> pool.devices().get(at).regular());
        double usable = 0;
        for (var size : typical) {
            if (cpus >= size.cpus() && mem >= size.mem()) {
                long reachable = whole >= size.amount() ? whole : 0;
                for (long room : rooms) {
                    reachable += room >= size.amount() ? room : 0;
                }
                reachable = Math.min(reachable, free);
                double served = Math.min(cpus / size.cpus(), mem / size.mem()) * size.amount();
                usable += size.weight() * (reachable + Math.min((double) reachable, served)) / 2;
            }
        }
        return usable;
    }
}
