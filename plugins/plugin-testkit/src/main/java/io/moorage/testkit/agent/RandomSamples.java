package io.moorage.testkit.agent;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.HostSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/** A seeded history of one agent: containers come and go, exceed their requests, and are sampled at uneven intervals. */
final class RandomSamples {
    static final int SEEDS = 10;
    static final int SAMPLES = 500;
    static final long MIB = 1 << 20;
    static final Resources CAPACITY = Resources.of(8, 16_384, 100_000);

    private static final int CONTAINERS_MAX = 8;

    private record Running(ContainerId id, boolean revocable, Resources requested, Duration start, double load) {}

    private final SplittableRandom random;
    private final List<Running> running = new ArrayList<>();
    private Duration time;
    private int launches;

    RandomSamples(int seed) {
        random = new SplittableRandom(seed);
        time = Duration.ofSeconds(random.nextInt(-100_000, 100_000));
        // After an agent restart, the first sample has old containers.
        for (int i = random.nextInt(4); i > 0; i--) {
            launch(Duration.ofHours(1));
        }
    }

    HostSample next() {
        var interval = Duration.ofMillis(random.nextInt(20) == 0 ? random.nextInt(1, 30_000) : 1000);
        time = time.plus(interval);
        running.removeIf(container -> random.nextInt(300) == 0);
        if (running.size() < CONTAINERS_MAX && random.nextInt(50) == 0) {
            launch(Duration.ZERO);
        }
        var containers = running.stream().map(this::sample).toList();
        long free = Math.round(CAPACITY.units(Resources.MEM)) * MIB
                - containers.stream().mapToLong(ContainerSample::memBytes).sum();
        var available = random.nextInt(10) == 0 ? OptionalLong.empty() : OptionalLong.of(Math.max(0, free));
        return new HostSample(time, interval, CAPACITY, available, containers);
    }

    private void launch(Duration age) {
        var requested = Resources.of(random.nextInt(5) * 0.5, random.nextInt(5) * 1024, random.nextInt(2) * 100);
        boolean fits = CAPACITY.contains(running.stream()
                .filter(container -> !container.revocable())
                .map(Running::requested)
                .reduce(requested, Resources::plus));
        var id = new ContainerId("container-" + launches++);
        running.add(new Running(id, !fits || random.nextBoolean(), requested, time.minus(age), random.nextDouble(1.2)));
    }

    private ContainerSample sample(Running container) {
        double load = container.load() * random.nextDouble(0.8, 1.2);
        return new ContainerSample(
                container.id(),
                container.revocable(),
                container.requested(),
                time.minus(container.start()),
                load * container.requested().units(Resources.CPUS),
                (long) (load * container.requested().units(Resources.MEM) * MIB),
                load > 0.8 ? random.nextDouble() : 0,
                load > 1 ? random.nextDouble() : 0,
                random.nextInt(50) == 0);
    }
}
