package io.moorage.pools.fleet;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.Retirement;
import io.moorage.api.machine.Shortage;
import io.moorage.api.machine.SupplyNote;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.pools.growth.DemandKey;
import io.moorage.pools.growth.Growth;
import io.moorage.pools.growth.Plan;
import io.moorage.pools.growth.Supply;
import io.moorage.pools.growth.UnusedRentals;
import io.moorage.pools.model.PoolType;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rents machines for shortages and retires idle ones, given a complete survey. */
final class Scaler {
    /** The time that schedulers get to use a new machine, or the machines of a gang whose last one has joined. */
    static final Duration LAUNCH_TIME = Duration.ofSeconds(30);

    private static final Duration DEFAULT_BOOT = Duration.ofMinutes(2);

    /** A machine that has been idle for a shorter time may only be between two tasks. */
    private static final Duration IDLE_BEFORE_REPLACEMENT = Duration.ofSeconds(10);

    /** Limits a pool's machines that wait for their create call, because their join timeout is already running. */
    static final int REQUESTED_MAX = 64;

    private final Fleet fleet;
    private final ProviderCalls calls;
    private final UnusedRentals unused = new UnusedRentals();
    private final Map<String, Instant> gangWaitedAt = new HashMap<>();
    private List<SupplyNote> notes = List.of();

    Scaler(Fleet fleet, ProviderCalls calls) {
        this.fleet = fleet;
        this.calls = calls;
    }

    /** Returns whether an agent was asked to retire. */
    boolean scale(Turn turn, List<Shortage> shortages) {
        var now = turn.now();
        var pools = fleet.scaling();
        if (pools.stream().anyMatch(pool -> fleet.watch(pool).awaited(now))) {
            return false; // The pool that has not responded yet may be the cheapest.
        }
        if (pools.stream()
                .noneMatch(pool ->
                        fleet.watch(pool).health.setBackRecently(pool.spec().joinTimeout(), now))) {
            pools.forEach(pool -> fleet.watch(pool).health.forgetSetbacks());
        }
        var backlogs = Backlog.of(shortages);
        var supplies = pools.stream().map(pool -> supply(pool, backlogs, now)).toList();
        var plan = Growth.plan(pools.isEmpty() ? List.of() : shortages, supplies, unused.paused(now), now);
        report(turn, plan.notes());
        gangWaitedAt.values().removeIf(at -> !now.isBefore(at.plus(LAUNCH_TIME)));
        plan.gangRegions().forEach(region -> gangWaitedAt.put(region, now));
        boolean retired = false;
        for (var pool : pools) {
            retired |= shrink(turn, pool);
        }
        if (!retired && plan.orders().isEmpty()) {
            for (var supply : supplies) {
                if (!retired && plan.limitedPools().contains(supply.spec().id())) {
                    retired = makeRoom(turn, supply, supplies, shortages);
                }
            }
        }
        rent(turn, plan.orders(), backlogs);
        return retired;
    }

    void report(Turn turn, List<SupplyNote> current) {
        if (!current.equals(notes)) {
            notes = current;
            turn.call(new SchedulerCall.ReportSupply(current));
        }
    }

    private Supply supply(Pool pool, Map<DemandKey, Backlog> backlogs, Instant now) {
        var machines = fleet.machines(pool);
        // Only after a restore can this cluster's owner be paying for a machine that it has no record of.
        var unknown = fleet.ownership().restored() ? fleet.unknown(pool) : List.<Rental>of();
        var counted = Stream.concat(fleet.rentals(pool).stream(), unknown.stream())
                .filter(rental -> rental.countsAt(now))
                .toList();
        return new Supply(
                fleet.usable(pool),
                counted.size(),
                (int) machines.stream()
                        .filter(rental -> !fleet.state(rental).leaving())
                        .count(),
                counted.stream().mapToDouble(Rental::pricePerHour).sum(),
                machines.stream()
                        .filter(Rental::starting)
                        .map(rental -> new Supply.Starting(rental.type().orElse(""), rental.sequence()))
                        .toList(),
                pool.spec().types().stream()
                        .map(PoolType::name)
                        .filter(type -> !fleet.watch(pool).canRent(type, now))
                        .collect(Collectors.toSet()),
                fleet.watch(pool).health.setbacks(),
                fleet.watch(pool).misfits.observe(machines, fleet::watch, backlogs, now),
                pool.boot().orElse(DEFAULT_BOOT));
    }

    private void rent(Turn turn, List<Plan.Order> orders, Map<DemandKey, Backlog> backlogs) {
        var requested = new HashMap<String, Long>();
        long sequence = orders.isEmpty() ? 0 : fleet.nextSequence();
        for (var order : orders) {
            var pool = fleet.pool(order.pool().id()).orElseThrow();
            long waiting = requested.computeIfAbsent(
                    pool.id(),
                    id -> fleet.machines(pool).stream()
                            .filter(rental -> rental.phase() == Rental.Phase.REQUESTED)
                            .count());
            if (waiting >= REQUESTED_MAX) {
                continue; // A later survey orders the machine again.
            }
            requested.put(pool.id(), waiting + 1);
            var type = pool.spec().type(order.type().name()).orElseThrow();
            var id = pool.spec().newMachineId(type, turn.entropy());
            var rental =
                    fleet.put(fleet.ownership().claim(Rental.requested(id, pool.spec(), type, sequence++, turn.now())));
            fleet.watch(rental).certainlyAbsent = true;
            fleet.watch(rental).demands = order.demands();
            order.demands().forEach(demand -> fleet.watch(rental).unserved.put(demand, backlogs.get(demand)));
            calls.create(turn, pool, rental);
        }
    }

    private boolean shrink(Turn turn, Pool pool) {
        var usable = fleet.machines(pool).stream()
                .filter(rental -> fleet.state(rental).usable())
                .toList();
        for (var rental : usable) {
            var watch = fleet.watch(rental);
            if (watch.used) {
                unused.used(watch.demands);
                watch.demands = Set.of();
            }
        }
        if (gangWaitedAt.containsKey(pool.spec().region())) {
            return false;
        }
        var staying = usable.stream()
                .filter(rental -> !fleet.watch(pool).listing.shows(rental.id(), Machine.State.INTERRUPTED))
                .toList();
        var idle = staying.stream()
                .filter(rental -> fleet.watch(rental).returnable(pool.spec().idle(), turn.now()))
                .sorted(Comparator.<Rental, Boolean>comparing(rental -> !rental.isObsolete(pool.spec()))
                        .thenComparingDouble(rental -> -rental.pricePerHour()))
                .toList();
        // The minimum replaces a machine whose type is no longer defined.
        long obsolete =
                idle.stream().filter(rental -> rental.isObsolete(pool.spec())).count();
        var surplus = idle.stream()
                .limit(Math.max(obsolete, staying.size() - pool.spec().min()))
                .toList();
        surplus.forEach(rental -> giveBack(turn, rental, Set.of()));
        return !surplus.isEmpty();
    }

    /** Returns the idle machines that keep a pool from renting another type for waiting work, even below its minimum. */
    private boolean makeRoom(Turn turn, Supply supply, List<Supply> supplies, List<Shortage> shortages) {
        var now = turn.now();
        var spec = supply.spec();
        var pool = fleet.pool(spec.id()).orElseThrow();
        var staying = fleet.machines(pool).stream()
                .filter(rental -> !fleet.state(rental).leaving())
                .toList();
        var idle = staying.stream()
                .filter(rental -> fleet.state(rental).usable())
                .filter(rental -> fleet.watch(rental).returnable(IDLE_BEFORE_REPLACEMENT, now))
                .sorted(Comparator.comparingDouble(rental -> -rental.pricePerHour()))
                .toList();
        if (idle.isEmpty() || gangWaitedAt.containsKey(spec.region())) {
            return false;
        }
        var emptied = supply.with(staying.size() - idle.size(), cost(staying) - cost(idle));
        var trial = supplies.stream()
                .map(other -> other.spec().id().equals(spec.id()) ? emptied : other)
                .toList();
        var orders = Growth.plan(shortages, trial, unused.paused(now), now).orders().stream()
                .filter(order ->
                        order.pool().id().equals(spec.id()) && !order.demands().isEmpty())
                .toList();
        var types = orders.stream().map(order -> order.type().name()).collect(Collectors.toSet());
        var demands = orders.stream().flatMap(order -> order.demands().stream()).collect(Collectors.toSet());
        int count = staying.size() + orders.size();
        double cost = cost(staying)
                + orders.stream()
                        .mapToDouble(order -> order.type().pricePerHour())
                        .sum();
        var replaced = new ArrayList<Rental>();
        for (var rental : idle) {
            if (!spec.allows(count - replaced.size(), cost - cost(replaced))
                    && (rental.isObsolete(pool.spec())
                            || !types.contains(rental.type().orElse("")))) {
                replaced.add(rental);
            }
        }
        if (orders.isEmpty() || !spec.allows(count - replaced.size(), cost - cost(replaced))) {
            return false;
        }
        replaced.forEach(rental -> giveBack(turn, rental, demands));
        return !replaced.isEmpty();
    }

    /** @param cause the demands that displace the machine. They pause if they do that repeatedly without using a machine. */
    private void giveBack(Turn turn, Rental rental, Set<DemandKey> cause) {
        var watch = fleet.watch(rental);
        unused.returnedUnused(watch.demands, rental.requestedAt(), turn.now());
        unused.returnedUnused(cause, rental.requestedAt(), turn.now());
        watch.demands = Set.of();
        fleet.retire(turn, rental, Retirement.IF_IDLE);
    }

    private static double cost(List<Rental> machines) {
        return machines.stream().mapToDouble(Rental::pricePerHour).sum();
    }
}
