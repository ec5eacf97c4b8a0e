package io.moorage.agent.daemon.reclaim;

import io.moorage.agent.daemon.reclaim.ReclaimHost.Reading;
import io.moorage.agent.engine.HeldContainer;
import io.moorage.api.ContainerId;
import io.moorage.api.reclaim.ContainerSample;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/** Derives the usage of containers from successive readings of their counters. Not thread-safe. */
final class HostSampler {
    /** The readings per sample. Beyond it, containers take turns and keep their previous usage in between. */
    static final int READINGS_MAX = 128;

    private static final Reading AT_START = new Reading(Duration.ZERO, 0, Duration.ZERO, Duration.ZERO);

    /** A shorter time is too short for a meaningful rate. */
    private static final Duration SPAN_MIN = Duration.ofMillis(50);

    private record Usage(Duration time, Reading reading, double cpus, double cpuWaitRatio, double memWaitRatio) {}

    /** What is known of a container, and the number of the sample that last tried to read it. */
    private record Tracked(long turn, Optional<Usage> usage) {}

    private static final Tracked NEW = new Tracked(0, Optional.empty());

    private Map<ContainerId, Tracked> tracked = new HashMap<>();
    private long turn;

    /** @param time on a monotonic clock */
    List<ContainerSample> sample(
            List<HeldContainer> containers, LongFunction<Optional<Reading>> readings, Duration time, Instant now) {
        var previous = tracked;
        tracked = new HashMap<>();
        containers.forEach(held -> tracked.put(held.id(), previous.getOrDefault(held.id(), NEW)));
        turn++;
        containers.stream()
                .filter(held -> held.pid() != 0)
                .sorted(Comparator.comparingLong(held -> known(held).turn()))
                .limit(READINGS_MAX)
                .toList()
                .forEach(held -> {
                    var before = known(held).usage();
                    var usage = readings.apply(held.pid()).map(reading -> usage(before, reading, time, age(held, now)));
                    tracked.put(held.id(), new Tracked(turn, usage.or(() -> before)));
                });
        return containers.stream().map(held -> sample(held, now)).toList();
    }

    private Tracked known(HeldContainer held) {
        return tracked.getOrDefault(held.id(), NEW);
    }

    /** The first reading gives the means since the container started. */
    private static Usage usage(Optional<Usage> before, Reading reading, Duration time, Duration age) {
        var from = before.map(Usage::reading).orElse(AT_START);
        var span = before.map(known -> time.minus(known.time())).orElse(age);
        return new Usage(
                time,
                reading,
                rate(from.cpuTime(), reading.cpuTime(), span),
                Math.min(1, rate(from.cpuWait(), reading.cpuWait(), span)),
                Math.min(1, rate(from.memWait(), reading.memWait(), span)));
    }

    private static double rate(Duration from, Duration to, Duration span) {
        return Math.max(0, to.minus(from).toNanos()) / 1e6 / Math.max(span.toMillis(), SPAN_MIN.toMillis());
    }

    /** A regular container that has not been measured is reported as starting, so that nothing is reclaimed from it. */
    private ContainerSample sample(HeldContainer held, Instant now) {
        var measured = known(held).usage();
        var usage = measured.orElseGet(() -> new Usage(Duration.ZERO, AT_START, 0, 0, 0));
        return new ContainerSample(
                held.id(),
                held.revocable(),
                held.resources().scalars(),
                measured.isPresent() || held.revocable() ? age(held, now) : Duration.ZERO,
                usage.cpus(),
                usage.reading().memBytes(),
                usage.cpuWaitRatio(),
                usage.memWaitRatio(),
                held.killDeadline().isPresent());
    }

    private static Duration age(HeldContainer held, Instant now) {
        return held.since()
                .filter(now::isAfter)
                .map(since -> Duration.between(since, now))
                .orElse(Duration.ZERO);
    }
}
