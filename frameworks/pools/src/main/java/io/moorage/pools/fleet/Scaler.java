package io.moorage.pools.fleet;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.machine.Retirement;
import io.moorage.api.machine.Shortage;
import io.moorage.api.machine.SupplyNote;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.pools.growth.Growth;
import io.moorage.pools.growth.Plan;
import io.moorage.pools.growth.Supply;
import io.moorage.pools.growth.UnusedRentals;
import io.moorage.pools.model.PoolType;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Rents machines for shortages and retires idle ones, given a complete survey. */
final class Scaler {
    /** The time that schedulers get to use a new machine, or the machines of a gang whose last one has joined. */
    static final Duration LAUNCH_TIME = Duration.ofSeconds(30);

    private static final Duration DEFAULT_BOOT = Duration.ofMinutes(2);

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
        var pools = fleet.pools().stream().filter(Pool::active).toList();
        if (pools.stream().anyMatch(pool -> fleet.watch(pool).awaited(now))) {
            return false; // The pool that has not responded yet may be the cheapest.
        }
        var supplies = pools.stream().map(pool -> supply(pool, now)).toList();
        var plan = Growth.plan(pools.isEmpty() ? List.of() : shortages, supplies, unused.paused(now), now);
        report(turn, plan.notes());
        gangWaitedAt.values().removeIf(at -> !now.isBefore(at.plus(LAUNCH_TIME)));
        plan.gangRegions().forEach(region -> gangWaitedAt.put(region, now));
        boolean retired = false;
        for (var pool : pools) {
            retired |= shrink(turn, pool);
        }
        rent(turn, plan.orders());
        return retired;
    }

    void report(Turn turn, List<SupplyNote> current) {
        if (!current.equals(notes)) {
            notes = current;
            turn.call(new SchedulerCall.ReportSupply(current));
        }
    }

    private Supply supply(Pool pool, Instant now) {
        var machines = fleet.machines(pool);
        var counted = fleet.rentals(pool).stream()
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
                pool.boot().orElse(DEFAULT_BOOT));
    }

    private void rent(Turn turn, List<Plan.Order> orders) {
        long sequence = orders.isEmpty() ? 0 : fleet.nextSequence();
        for (var order : orders) {
            var pool = fleet.pool(order.pool().id()).orElseThrow();
            var type = pool.spec().type(order.type().name()).orElseThrow();
            var id = pool.spec().newMachineId(type, turn.entropy());
            var rental = fleet.put(Rental.requested(id, pool.spec(), type, sequence++, turn.now()));
            fleet.watch(rental).certainlyAbsent = true;
            fleet.watch(rental).demands = order.demands();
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
        var surplus = staying.stream()
                .filter(rental -> returnable(fleet.watch(rental), pool.spec().idle(), turn.now()))
                .sorted(Comparator.comparingDouble(rental -> -rental.pricePerHour()))
                .limit(Math.max(0, staying.size() - pool.spec().min()))
                .toList();
        for (var rental : surplus) {
            var watch = fleet.watch(rental);
            unused.returnedUnused(watch.demands, rental.requestedAt(), turn.now());
            watch.demands = Set.of();
            turn.call(new SchedulerCall.RetireAgent(
                    watch.agent.orElseThrow().id(), Retirement.IF_IDLE, Optional.empty()));
        }
        return !surplus.isEmpty();
    }

    private static boolean returnable(MachineWatch watch, Duration idle, Instant now) {
        return !watch.kept()
                && (watch.used || watch.hasBeen(RentedAgent.State.ACTIVE, LAUNCH_TIME, now))
                && watch.agent
                        .flatMap(RentedAgent::idleSince)
                        .filter(since -> !now.isBefore(since.plus(idle)))
                        .isPresent();
    }
}
