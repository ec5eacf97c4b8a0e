package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** The turns of one port's instances. Routes are rebuilt at every change, so all counts begin at random. Thread-safe. */
final class Rotation {
    final Group all;

    /** Empty unless the canaries have a share of their own. */
    final Group canaries;

    final Group others;

    private final int percent;
    private final AtomicLong draws = new AtomicLong(ThreadLocalRandom.current().nextInt(100));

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

    /** Returns whether the canaries get the next request. Of any hundred in a row, they get exactly their share. */
    boolean drawCanary() {
        return draws.addAndGet(percent) % 100 < percent;
    }

    /** Instances that take turns. */
    static final class Group {
        final List<Service.Backend> backends;
        private final AtomicInteger turn =
                new AtomicInteger(ThreadLocalRandom.current().nextInt());

        Group(List<Service.Backend> backends) {
            this.backends = backends;
        }

        int turn() {
            return turn.get();
        }

        /** Returns the turn that has ended. */
        int advance() {
            return turn.getAndIncrement();
        }

        Optional<Service.Backend> next(Predicate<Service.Backend> usable) {
            for (int i = 0; i < backends.size(); i++) {
                var backend = backends.get(Math.floorMod(advance(), backends.size()));
                if (usable.test(backend)) {
                    return Optional.of(backend);
                }
            }
            return Optional.empty();
        }
    }
}
