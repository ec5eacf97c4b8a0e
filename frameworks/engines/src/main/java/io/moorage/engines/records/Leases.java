package io.moorage.engines.records;

import io.moorage.api.StatusSource;
import io.moorage.api.TaskId;
import io.moorage.api.TaskStatus;
import io.moorage.api.WorkloadIds;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which task leads a component. The holder is stored, so its writes are fenced exactly. It must also stop by itself when
 * it has not renewed its lease for {@link #DURATION}, because its successor may start soon after that.
 */
public final class Leases {
    public static final Duration DURATION = Duration.ofSeconds(30);

    /** Covers the holder's exit, and the renewals that a deposed master may still have confirmed. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    /** A longer time without a turn may be a pause of the master or a step of its clock, so it counts against no lease. */
    private static final Duration GAP_MAX = Duration.ofSeconds(10);

    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);

    private final StateTable<Lease> leases;
    private final Map<TaskId, Instant> renewals = new HashMap<>();
    private Instant countedSince = Instant.EPOCH;
    private Instant lastTurn = Instant.EPOCH;
    private Instant lastSweep = Instant.EPOCH;

    /**
     * The lease of a component.
     *
     * @param sequence the number of the holder's last write, so that a delayed copy of an earlier one has no effect
     * @param addresses what the holder publishes for as long as it leads
     */
    public record Lease(String engine, TaskId holder, long sequence, Map<String, String> addresses) {}

    Leases(StateStore store) {
        leases = store.table("lease", Lease.class);
        if (!leases.unreadable().isEmpty()) {
            throw new IllegalStateException(
                    "Cannot read the leases %s. Restore a backup.".formatted(leases.unreadable()));
        }
    }

    /** Returns the lease of a component, unless it has expired. */
    public Optional<Lease> current(String engine, String component, Instant now) {
        return leases.get(key(engine, component)).filter(lease -> !hasExpired(lease, now));
    }

    /** Renews a task's lease. With {@code acquire}, the task may also take one that is free. Returns nothing if it does not lead. */
    public Optional<Lease> hold(String engine, String component, TaskId task, boolean acquire, Instant now) {
        var current = current(engine, component, now);
        if (current.isEmpty() && acquire) {
            var previous = leases.get(key(engine, component));
            previous.ifPresent(lease -> renewals.remove(lease.holder()));
            current = Optional.of(new Lease(engine, task, 0, Map.of()));
            put(component, current.get());
        }
        var held = current.filter(lease -> lease.holder().equals(task));
        held.ifPresent(lease -> renewals.put(task, now));
        return held;
    }

    public void put(String component, Lease lease) {
        leases.put(key(lease.engine(), component), lease);
    }

    private static String key(String engine, String component) {
        return WorkloadIds.flat(engine) + "/" + component;
    }

    /** Frees the lease of a task at once if its agent reports that it has exited. A lost task may still run. */
    public void on(TaskStatus status) {
        if (status.state().terminal() && status.source() != StatusSource.MASTER) {
            remove(lease -> lease.holder().equals(status.taskId()));
        }
    }

    /** Removes and returns the leases that have expired. */
    public List<Lease> removeExpired(Instant now) {
        if (Duration.between(lastSweep, now).abs().compareTo(SWEEP_INTERVAL) < 0) {
            return List.of();
        }
        lastSweep = now;
        return remove(lease -> hasExpired(lease, now));
    }

    void delete(String engine) {
        remove(lease -> lease.engine().equals(engine));
    }

    private List<Lease> remove(Predicate<Lease> selected) {
        var found = leases.all().entrySet().stream()
                .filter(entry -> selected.test(entry.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, other) -> one, TreeMap::new));
        found.keySet().forEach(leases::remove);
        found.values().forEach(lease -> renewals.remove(lease.holder()));
        return List.copyOf(found.values());
    }

    private boolean hasExpired(Lease lease, Instant now) {
        if (now.isBefore(lastTurn) || now.isAfter(lastTurn.plus(GAP_MAX))) {
            renewals.clear();
            countedSince = now;
        }
        lastTurn = now;
        return now.isAfter(renewals.getOrDefault(lease.holder(), countedSince)
                .plus(DURATION)
                .plus(MARGIN));
    }
}
