package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * The turns of one port's instances. Routes are rebuilt at every change, so all counts begin at random. Thread-safe.
 *
 * <p>Releases get their turns in a random order, because an update compares their errors. In a fixed order, one of them would get all
 * the failing requests of a client that repeats a pattern.
 */
final class Rotation {
    final Group all;

    /** Empty unless the canaries have a share of their own. */
    final Group canaries;

    final Group others;

    private final int percent;
    private int drawsLeft;
    private int canaryDrawsLeft;

    Rotation(Service.Port port) {
        var canary = port.canary();
        percent = canary.percent();
        all = new Group(port.backends());
        canaries = new Group(port.backends().stream().filter(canary::includes).toList());
        others = canaries.backends.isEmpty()
                ? all
                : new Group(port.backends().stream()
                        .filter(backend -> !canary.includes(backend))
                        .toList());
    }

    /** Returns whether the canaries get the next request. Of each hundred, they get exactly their share. */
    synchronized boolean drawCanary() {
        if (drawsLeft == 0) {
            drawsLeft = 100;
            canaryDrawsLeft = percent;
        }
        boolean canary = ThreadLocalRandom.current().nextInt(drawsLeft--) < canaryDrawsLeft;
        canaryDrawsLeft -= canary ? 1 : 0;
        return canary;
    }

    /** Instances that take turns. */
    static final class Group {
        final List<Service.Backend> backends;
        private final boolean severalReleases;
        private final AtomicInteger turn =
                new AtomicInteger(ThreadLocalRandom.current().nextInt());

        Group(List<Service.Backend> backends) {
            this.backends = backends;
            severalReleases = backends.stream()
                    .anyMatch(backend ->
                            !backend.release().equals(backends.getFirst().release()));
        }

        int turn() {
            return position(turn.get());
        }

        /** Returns the turn that has ended. */
        int advance() {
            return position(turn.getAndIncrement());
        }

        /** With several releases, each round begins at a random instance. */
        private int position(int count) {
            return severalReleases
                    ? count + new SplittableRandom(Math.floorDiv(count, backends.size())).nextInt(backends.size())
                    : count;
        }

        Optional<Service.Backend> next(Predicate<Service.Backend> usable) {
            for (int i = 0; i < backends.size(); i++) {
                var backend = backends.get(Math.floorMod(advance(), backends.size()));
                if (usable.test(backend)) {
                    return Optional.of(backend);
                }
            }
            // Turns from two rounds can leave an instance out.
            return backends.stream().filter(usable).findFirst();
        }
    }
}
