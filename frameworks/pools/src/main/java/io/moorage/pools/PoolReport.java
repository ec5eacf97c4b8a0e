package io.moorage.pools;

import io.moorage.pools.fleet.Fleet;
import io.moorage.pools.fleet.MachineState;
import io.moorage.pools.fleet.Pool;
import io.moorage.pools.fleet.PoolWatch;
import io.moorage.pools.fleet.Rental;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.notify.Observation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The report on a pool that the CLI and the web UI show. */
final class PoolReport {
    private final Fleet fleet;
    private final Pool pool;
    private final boolean paused;
    private final List<Rental> machines;
    private final PoolWatch watch;
    private final int ready;
    private final int desired;

    PoolReport(Fleet fleet, Pool pool, boolean paused) {
        this.fleet = fleet;
        this.pool = pool;
        this.paused = paused;
        machines = fleet.machines(pool);
        watch = fleet.watch(pool);
        ready = (int)
                machines.stream().map(fleet::state).filter(MachineState::usable).count();
        int staying = (int) machines.stream()
                .map(fleet::state)
                .filter(state -> !state.leaving())
                .count();
        desired = pool.active() ? Math.max(pool.spec().min(), staying) : 0;
    }

    Workload workload() {
        var workload = new Workload(pool.id(), pool.spec().account().role())
                .definition(pool.definition())
                .component("machines", ready, desired)
                .state(state())
                .message(message());
        return fleet.isPaused(pool.id()) ? workload.paused() : workload;
    }

    ListEntry listEntry() {
        boolean unhealthy = problem().isPresent() && state() != Workload.State.FAILED;
        var status = fleet.isPaused(pool.id()) ? ListEntry.Status.PAUSED : ListEntry.Status.valueOf(state().name());
        return new ListEntry(pool.id(), pool.spec().account().role(), ready, desired)
                .status(unhealthy ? ListEntry.Status.UNHEALTHY : status, message())
                .column("provider", pool.spec().account().provider())
                .column("min", pool.spec().min())
                .column("max", pool.spec().max())
                .column("costPerHour", cost());
    }

    /** A pool with a problem may fail to rent or keep costing money, so every problem counts as a failure. */
    Observation observation() {
        return problem()
                .map(cause -> new Observation(Observation.Condition.FAILED, cause, Optional.empty()))
                .orElseGet(() -> listEntry().observation());
    }

    /** Returns whether storing the same definition again would have an effect. */
    boolean needsDefinition() {
        return pool.removeAt().isPresent()
                || !pool.active()
                || problem().isPresent()
                || machines.stream().anyMatch(fleet::hasUnserved);
    }

    private Workload.State state() {
        if (!pool.active()) {
            return Workload.State.STOPPING;
        }
        if (watch.health().checkFailed() || (watch.health().listFailed() && watch.checked() && !pool.reached())) {
            return Workload.State.FAILED;
        }
        return watch.ready() && ready >= pool.spec().min() ? Workload.State.READY : Workload.State.STARTING;
    }

    private Optional<String> problem() {
        return watch.health()
                .problem()
                .or(() -> fleet.unlisted(pool)
                        .map(rental ->
                                "The provider does not list '%s', whose agent is active, and so cannot terminate it. Check the pool's account and the machine's tags."
                                        .formatted(rental.id())))
                .or(this::surplus)
                .or(this::unknown);
    }

    private Optional<String> unknown() {
        var unknown = fleet.unknown(pool);
        return unknown.stream()
                .findFirst()
                .map(
                        first ->
                                "Machines with this pool's tags are left running, because their agents have not connected to this cluster: '%s' (%d in all). "
                                                .formatted(first.id(), unknown.size())
                                        + "If another cluster uses them, %s. "
                                                .formatted(
                                                        pool.active()
                                                                ? "give this pool another ID"
                                                                : "run 'moor rm %s --force'".formatted(pool.id()))
                                        + "To terminate them with their volumes, run the pool's file once with 'terminateUnknown: true'.");
    }

    private Optional<String> surplus() {
        return machines.stream()
                .filter(rental -> pool.active() && rental.surplus() && rental.phase() == Rental.Phase.JOINED)
                .findFirst()
                .map(rental -> size()
                        + " The pool exceeds its maximum or budget. Surplus machines get no new tasks, and are returned when no task or data keeps them."
                        + " To return one now, run 'moor drain AGENT --mark-gone'.");
    }

    private String message() {
        return problem().orElseGet(() -> {
            if (paused) {
                return "No machine is rented or returned until the agents have reregistered and any restore is confirmed.";
            }
            if (!pool.active()) {
                return removal();
            }
            if (fleet.isPaused(pool.id())) {
                return "Paused. %s %s".formatted(PoolActions.PAUSED, size());
            }
            return watch.ready() ? size() : "Checking the provider's settings.";
        });
    }

    private String removal() {
        return machines.stream()
                .filter(rental -> pool.phase() == Pool.Phase.REMOVED)
                .flatMap(rental -> fleet.agent(rental).stream())
                .filter(agent -> !agent.keptBy().isEmpty())
                .findFirst()
                .map(agent -> "Machine '%s' is kept by %s. Terminate it and lose that data with 'moor rm %s --purge'."
                        .formatted(agent.machineId(), String.join(" and ", agent.keptBy()), pool.id()))
                .orElse(machines.isEmpty() ? "Waiting until the provider lists no machine." : size());
    }

    private String size() {
        if (machines.isEmpty()) {
            return "No machines (maximum %d).".formatted(pool.spec().max());
        }
        var counts =
                machines.stream().collect(Collectors.groupingBy(fleet::state, TreeMap::new, Collectors.counting()));
        return "Machines: %s (maximum %d), at %s per hour."
                .formatted(
                        counts.entrySet().stream()
                                .map(count -> count.getValue() + " "
                                        + count.getKey().name().toLowerCase(Locale.ROOT))
                                .collect(Collectors.joining(", ")),
                        pool.spec().max(),
                        cost());
    }

    private String cost() {
        return String.format(Locale.ROOT, "%.2f", fleet.costPerHour(pool));
    }
}
