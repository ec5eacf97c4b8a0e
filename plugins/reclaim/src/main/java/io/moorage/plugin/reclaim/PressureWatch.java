package io.moorage.plugin.reclaim;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.HostSample;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The detector of regular tasks that wait longer than usual for one resource, where revocable work can be the cause.
 *
 * <p>The cause cannot be observed, so an eviction is an experiment. Three rounds evict an eighth, a quarter and half of
 * the revocable use. A wait that outlasts them has another cause, and becomes the task's baseline.
 */
final class PressureWatch {
    private static final Duration SUSTAINED = Duration.ofSeconds(10);
    private static final Duration BASELINE_SMOOTHING = Duration.ofMinutes(5);
    private static final int ROUNDS_MAX = 3;
    /** A task that gets this much of its request waits because of its own limit. */
    private static final double SATISFIED = 0.9;

    private final Kind kind;
    private Map<ContainerId, Baseline> baselines = Map.of();

    PressureWatch(Kind kind) {
        this.kind = kind;
    }

    /** Records a sample, and returns the containers to evict. */
    List<ContainerSample> victims(HostSample sample) {
        var revocable = sample.revocable();
        var regular = sample.regular();
        double revocableUse = revocable.stream().mapToDouble(kind::use).sum();
        double load = kind.load(sample, regular);
        boolean evicting = revocable.stream().anyMatch(ContainerSample::terminating);
        var current = new HashMap<ContainerId, Baseline>();
        int round = 0;
        for (var task : regular) {
            var baseline = baselines.getOrDefault(task.containerId(), new Baseline());
            current.put(task.containerId(), baseline);
            double wait = kind.waitRatio(task);
            double excess = wait - baseline.wait - Math.max(0, load - baseline.load);
            if (excess < kind.threshold || task.terminating()) {
                baseline.learn(wait, load, sample.interval());
            } else if (!kind.canBeCause(sample, task, revocableUse, excess)) {
                // Pressure without revocable work to blame shows what is normal, so learn it quickly.
                baseline.learn(wait, load, sample.interval().multipliedBy(30));
            } else if (!evicting) {
                round = Math.max(round, baseline.exceeded(wait, load, sample.interval()));
            }
        }
        baselines = current;
        if (round == 0) {
            return List.of();
        }
        // One round serves all the tasks that wait.
        baselines.values().forEach(Baseline::startRound);
        return Victims.choose(revocable, kind::use, revocableUse / (2 << (ROUNDS_MAX - round)));
    }

    /** A task's usual wait, and the load of the regular tasks at which it was measured. */
    private static final class Baseline {
        private double wait;
        private double load;
        private Duration exceededFor = Duration.ZERO;
        private int rounds;

        void learn(double waitNow, double loadNow, Duration interval) {
            wait = MovingAverage.next(wait, waitNow, interval, BASELINE_SMOOTHING);
            load = MovingAverage.next(load, loadNow, interval, BASELINE_SMOOTHING);
            exceededFor = Duration.ZERO;
            rounds = 0;
        }

        /** Returns the number of the round of evictions that is due, from 1, or 0 if none is. */
        int exceeded(double waitNow, double loadNow, Duration interval) {
            exceededFor = exceededFor.plus(interval);
            if (exceededFor.compareTo(SUSTAINED) < 0) {
                return 0;
            }
            if (rounds < ROUNDS_MAX) {
                return rounds + 1;
            }
            wait = waitNow;
            load = loadNow;
            return 0;
        }

        void startRound() {
            if (exceededFor.isPositive()) {
                rounds = Math.min(ROUNDS_MAX, rounds + 1);
            }
            exceededFor = Duration.ZERO;
        }
    }

    /** A resource for which tasks wait. */
    enum Kind {
        CPU(0.25),
        MEMORY(0.1);

        /** The rise of the wait ratio that counts as pressure. */
        private final double threshold;

        Kind(double threshold) {
            this.threshold = threshold;
        }

        private double use(ContainerSample container) {
            return this == CPU ? container.cpus() : container.memBytes();
        }

        private double waitRatio(ContainerSample container) {
            return this == CPU ? container.cpuWaitRatio() : container.memWaitRatio();
        }

        /** Returns the regular tasks' share of the CPUs: as it rises, they wait longer for each other. */
        private double load(HostSample sample, List<ContainerSample> regular) {
            double cpus = sample.capacity().units(Resources.CPUS);
            return this == CPU && cpus > 0
                    ? regular.stream().mapToDouble(ContainerSample::cpus).sum() / cpus
                    : 0;
        }

        private boolean canBeCause(HostSample sample, ContainerSample task, double revocableUse, double excess) {
            return switch (this) {
                case CPU ->
                    revocableUse >= excess
                            && task.cpus() < SATISFIED * task.requested().units(Resources.CPUS);
                // A task that could still get its whole request from the host is held back by its own limit.
                case MEMORY ->
                    revocableUse > 0
                            && task.memBytes() < SATISFIED * (task.memBytes() + MemoryForecast.unused(task))
                            && sample.memAvailableBytes().orElse(0) < MemoryForecast.unused(task);
            };
        }
    }
}
