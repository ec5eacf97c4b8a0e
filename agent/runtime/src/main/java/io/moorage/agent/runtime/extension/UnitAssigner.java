package io.moorage.agent.runtime.extension;

import io.moorage.api.DevicePool;
import io.moorage.api.UnitLayout;
import io.moorage.api.UnitPolicy;
import io.moorage.api.Value;
import io.moorage.api.containerizer.ContainerConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Validates a container's requests and assigns its units. Thread-safe; blocks.
 *
 * <p>The master chooses no device for an executor's own resources or for a group in a custom executor. Such a launch
 * fails if no device has room.
 */
final class UnitAssigner {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final ResourceInventory inventory;
    private final Map<String, ReentrantLock> choosing = new ConcurrentHashMap<>();

    UnitAssigner(ResourceInventory inventory) {
        this.inventory = inventory;
    }

    /** Returns the units by resource name. The caller releases them, also after an exception. */
    Map<String, List<String>> assign(ContainerConfig config, List<GuardedExtension> types) throws ExtensionException {
        var requests = config.task().resources().flattened().byName();
        for (var name : requests.keySet()) {
            var unavailable = inventory.unavailable(name);
            if (unavailable.isPresent()) {
                throw new ExtensionException(unavailable.get());
            }
        }
        var assigned = new TreeMap<String, List<String>>();
        for (var type : types) {
            var requested = requests.get(type.name());
            if (requested == null) {
                continue;
            }
            var invalid = type.call("validate", () -> type.resourceType().validate(requested));
            if (invalid.isPresent()) {
                throw new ExtensionException("%s rejected the task: %s".formatted(type, invalid.get()));
            }
            if (inventory.hasUnits(type.name())) {
                assigned.put(type.name(), choose(config, type, amount(type.name(), requested)));
            }
        }
        return assigned;
    }

    private long amount(String name, Value requested) throws ExtensionException {
        if (requested instanceof Value.Scalar scalar
                && DevicePool.of(UnitLayout.of(inventory.policy(name)), 0).allows(scalar.thousandths())) {
            return scalar.thousandths();
        }
        throw new ExtensionException("resource '%s' has whole units, but the task requests %s. Request a whole number"
                .formatted(name, requested));
    }

    private List<String> choose(ContainerConfig config, GuardedExtension type, long amount) throws ExtensionException {
        long count = Math.ceilDiv(amount, DevicePool.UNIT);
        var lock = choosing.computeIfAbsent(type.name(), name -> new ReentrantLock(true));
        long deadline = System.nanoTime() + EXIT_TIMEOUT.toNanos();
        while (true) {
            lock.lock();
            try {
                var shared = amount < DevicePool.UNIT
                        ? inventory.join(config, type.name(), amount)
                        : Optional.<List<String>>empty();
                if (shared.isPresent()) {
                    return shared.get();
                }
                if (!mustWait(config, type.name(), count, System.nanoTime() - deadline < 0)) {
                    return chooseFree(config, type, count);
                }
            } finally {
                lock.unlock();
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private List<String> chooseFree(ContainerConfig config, GuardedExtension type, long count)
            throws ExtensionException {
        var free = inventory.candidates(type.name(), count, device(config, type.name()));
        if (free.size() < count) {
            throw new ExtensionException("the task requests %d of resource '%s', but only %d healthy units are free%s"
                    .formatted(
                            count,
                            type.name(),
                            free.size(),
                            inventory.policy(type.name()) == UnitPolicy.ONE_DEVICE ? " on one device" : ""));
        }
        var chosen = type.call("choose", () -> List.copyOf(type.resourceType().choose(free, (int) count, config)));
        if (chosen.size() != count
                || free.stream().filter(Set.copyOf(chosen)::contains).count() != count) {
            throw new ExtensionException(
                    "%s chose %s, which are not %d different free units".formatted(type, chosen, count));
        }
        inventory.assign(config, type.name(), chosen);
        return chosen;
    }

    /**
     * The master offers a task's units again at once, but its custom executor takes a moment to exit. Revocable holders
     * are being evicted, and a regular task waits for them however long that takes. A kill interrupts the wait.
     */
    private boolean mustWait(ContainerConfig config, String name, long count, boolean inTime) {
        var holders = inventory.temporaryHolders(name, count, device(config, name));
        return !Thread.currentThread().isInterrupted()
                && switch (holders) {
                    case NONE -> false;
                    case EXECUTOR -> inTime;
                    case REVOCABLE -> inTime || !config.task().resources().anyRevocable();
                };
    }

    private static Optional<String> device(ContainerConfig config, String name) {
        return Optional.ofNullable(config.task().devices().get(name));
    }
}
