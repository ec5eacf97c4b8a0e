package io.moorage.plugin.reclaim;

import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The choice of containers that free a needed amount and lose little work: a greedy solution of a knapsack problem. */
final class Victims {
    private static final double CPUS_MIN = 0.01;

    private Victims() {}

    /** Returns containers that free {@code needed} and of which none can be spared, or all that free anything. */
    static List<ContainerSample> choose(
            List<ContainerSample> candidates, ToDoubleFunction<ContainerSample> frees, double needed) {
        if (needed <= 0) {
            return List.of();
        }
        var cheapestFirst = candidates.stream()
                .filter(container -> frees.applyAsDouble(container) > 0)
                .sorted(Comparator.comparingDouble(
                        container -> lostWork(container) / Math.min(needed, frees.applyAsDouble(container))))
                .toList();
        var taken = new ArrayList<ContainerSample>();
        double surplus = -needed;
        for (var container : cheapestFirst) {
            if (surplus < 0) {
                taken.add(container);
                surplus += frees.applyAsDouble(container);
            }
        }
        taken.sort(Comparator.comparingDouble(Victims::lostWork).reversed());
        var victims = new ArrayList<ContainerSample>();
        for (var container : taken) {
            if (frees.applyAsDouble(container) <= surplus) {
                surplus -= frees.applyAsDouble(container);
            } else {
                victims.add(container);
            }
        }
        double lost = victims.stream().mapToDouble(Victims::lostWork).sum();
        return cheapestFirst.stream()
                .filter(container -> frees.applyAsDouble(container) >= needed && lostWork(container) < lost)
                .findFirst()
                .map(List::of)
                .orElse(victims);
    }

    /** Returns the requested CPU seconds that a restart repeats. Measured use would undervalue work that waits for I/O. */
    private static double lostWork(ContainerSample container) {
        double cpus = Math.max(CPUS_MIN, container.requested().units(Resources.CPUS));
        return container.terminating() ? 0 : cpus * (1 + container.age().toMillis() / 1000.0);
    }
}
