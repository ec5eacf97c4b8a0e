package io.moorage.pools.fleet;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.pools.model.PoolType;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sends the calls to providers and applies their results. One machine has at most one call in progress. */
final class ProviderCalls {
    private static final Duration LIST_SOON = Duration.ofSeconds(4);
    private static final Duration LIST_STEADY = Duration.ofSeconds(30);
    private static final Duration CREATE_RETRY = Duration.ofSeconds(4);
    private static final int CREATE_ATTEMPTS_MAX = 3;

    /** Limits a pool's calls about machines. */
    private static final int POOL_CALLS_MAX = 16;

    private final Fleet fleet;
    private final Map<String, Pending> pending = new HashMap<>();
    private final Map<String, Map<ProviderException.Kind, Long>> errors = new HashMap<>();

    /** A call in progress. The watch identifies the definition for which it was sent. */
    private record Pending(String pool, PoolWatch watch, ProviderCall call, Instant sentAt) {}

    ProviderCalls(Fleet fleet) {
        this.fleet = fleet;
    }

    Map<ProviderException.Kind, Long> errors(Pool pool) {
        return errors.getOrDefault(pool.id(), Map.of());
    }

    /** Checks the settings and lists the machines, if that is due. Neither changes anything at the provider. */
    void poll(Turn turn, Pool pool, boolean soon) {
        var watch = fleet.watch(pool);
        var now = turn.now();
        watch.firstCallAt = watch.firstCallAt.or(() -> Optional.of(now));
        watch.health.expire(now);
        if (!watch.checked && pool.active() && !watch.health.delays(ProviderHealth.Step.CHECK, "", now)) {
            var types = pool.spec().types().stream().map(PoolType::machineType).toList();
            send(turn, pool, "check/" + pool.id(), new ProviderCall.CheckSettings(types));
        }
        if (!watch.listing.requestedAt().plus(soon ? LIST_SOON : LIST_STEADY).isAfter(now)
                && !watch.health.delays(ProviderHealth.Step.LIST, "", now)) {
            send(turn, pool, "list/" + pool.id(), new ProviderCall.ListMachines());
        }
    }

    void create(Turn turn, Pool pool, Rental rental) {
        Fleet.createCall(pool.spec(), rental).ifPresent(call -> send(turn, pool, rental, call));
    }

    void delete(Turn turn, Pool pool, Rental rental) {
        if (!fleet.watch(pool).health.delays(ProviderHealth.Step.DELETE, "", turn.now())) {
            send(turn, pool, rental, new ProviderCall.DeleteMachine(rental.id()));
        }
    }

    private void send(Turn turn, Pool pool, Rental rental, ProviderCall call) {
        // One call is left for the next list.
        if (!turn.now().isBefore(fleet.watch(rental).callAt)
                && inProgress(pool) < POOL_CALLS_MAX
                && room(pool) > (inProgress(pool) == 0 ? 0 : 1)) {
            send(turn, pool, "machine/" + rental.id(), call);
        }
    }

    private void send(Turn turn, Pool pool, String id, ProviderCall call) {
        if (room(pool) > 0
                && pending.putIfAbsent(id, new Pending(pool.id(), fleet.watch(pool), call, turn.now())) == null) {
            turn.io(new IoCall.CallProvider(id, pool.spec().account(), call));
        }
    }

    /** Returns how many more calls a pool may send. Half of all are set aside in equal parts, so that hung providers cannot take them. */
    private long room(Pool pool) {
        var pools = fleet.pools();
        int part = Math.max(1, IoCall.CallProvider.IN_FLIGHT_MAX / 2 / Math.max(1, pools.size()));
        var busy = pending.values().stream().collect(Collectors.groupingBy(Pending::pool, Collectors.counting()));
        long setAside = pools.stream()
                .filter(other -> !other.id().equals(pool.id()))
                .mapToLong(other -> Math.max(0, part - busy.getOrDefault(other.id(), 0L)))
                .sum();
        long free = (long) IoCall.CallProvider.IN_FLIGHT_MAX - pending.size();
        return Math.min(free, Math.max(free - setAside, part - inProgress(pool)));
    }

    private long inProgress(Pool pool) {
        return pending.values().stream()
                .filter(call -> call.pool().equals(pool.id()))
                .count();
    }

    /** Applies a result, and returns whether it calls for a survey at once. */
    boolean responded(IoEvent.ProviderResponded response, Instant now) {
        var call = pending.remove(response.id());
        if (call == null) {
            return false;
        }
        var watch = call.watch();
        return switch (call.call()) {
            case ProviderCall.CheckSettings check -> {
                watch.checked = true;
                watch.health.succeeded(ProviderHealth.Step.CHECK, "");
                yield true;
            }
            case ProviderCall.ListMachines list -> {
                var before = watch.listing;
                watch.listing = Listing.of(call.sentAt(), response.machines());
                watch.health.succeeded(ProviderHealth.Step.LIST, "");
                fleet.pool(call.pool())
                        .filter(pool -> fleet.watch(pool).equals(watch))
                        .ifPresent(pool -> fleet.put(pool.asReached()));
                yield !before.received() || !before.machines().equals(watch.listing.machines());
            }
            case ProviderCall.CreateMachine create -> {
                watch.health.succeeded(ProviderHealth.Step.CREATE, "");
                watch.health.succeeded(
                        ProviderHealth.Step.CAPACITY, create.type().name());
                fleet.rental(create.machineId()).ifPresent(rental -> created(rental, response.machines(), now));
                yield false;
            }
            case ProviderCall.DeleteMachine delete -> {
                watch.health.succeeded(ProviderHealth.Step.DELETE, "");
                fleet.rental(delete.machineId()).ifPresent(rental -> fleet.deleted(rental, now));
                yield false;
            }
        };
    }

    private void created(Rental rental, List<Machine> machines, Instant now) {
        fleet.watch(rental).certainlyAbsent = false;
        for (var machine : machines) {
            var reported = fleet.put(rental.reported(machine, false));
            if (machine.state() == Machine.State.TERMINATED && reported.starting()) {
                fleet.put(reported.in(Rental.Phase.TERMINATING, now));
                fleet.pool(rental.pool())
                        .ifPresent(pool -> fleet.watch(pool)
                                .health
                                .failed(
                                        ProviderHealth.Step.JOIN,
                                        rental.type().orElse(""),
                                        "'%s' ended at once.%s"
                                                .formatted(
                                                        rental.id(),
                                                        Listing.reason(machine).orElse("")),
                                        now));
            }
        }
    }

    void failed(IoEvent.ProviderFailed failure, Instant now) {
        var call = pending.remove(failure.id());
        if (call == null) {
            return;
        }
        errors.keySet().removeIf(pool -> fleet.pool(pool).isEmpty());
        errors.computeIfAbsent(call.pool(), pool -> new TreeMap<>()).merge(failure.kind(), 1L, Long::sum);
        var health = call.watch().health;
        switch (call.call()) {
            case ProviderCall.CheckSettings check -> health.failed(ProviderHealth.Step.CHECK, failure.message(), now);
            case ProviderCall.ListMachines list -> health.failed(ProviderHealth.Step.LIST, failure.message(), now);
            case ProviderCall.DeleteMachine delete -> health.failed(ProviderHealth.Step.DELETE, failure.message(), now);
            case ProviderCall.CreateMachine create -> {
                if (failure.kind() == ProviderException.Kind.NO_CAPACITY) {
                    health.failed(ProviderHealth.Step.CAPACITY, create.type().name(), failure.message(), now);
                } else {
                    // The rejection may concern only this type's settings.
                    if (failure.kind() == ProviderException.Kind.REJECTED
                            && !health.delays(ProviderHealth.Step.CREATE, "", now)) {
                        health.setBack(create.type().name(), now);
                    }
                    health.failed(ProviderHealth.Step.CREATE, failure.message(), now);
                }
                fleet.rental(create.machineId()).ifPresent(rental -> {
                    if (rental.phase() == Rental.Phase.REQUESTED) {
                        createFailed(rental, failure.kind(), now);
                    } else if (rental.starting() && failure.kind() == ProviderException.Kind.NO_CAPACITY) {
                        // Some clouds list a machine before they find that they are sold out.
                        fleet.put(rental.in(Rental.Phase.TERMINATING, now));
                    }
                });
            }
        }
    }

    /** Repeats the call a few times, and then gives the machine up so that another type or pool can serve. */
    private void createFailed(Rental rental, ProviderException.Kind kind, Instant now) {
        var watch = fleet.watch(rental);
        watch.certainlyAbsent &= kind != ProviderException.Kind.UNKNOWN;
        watch.failedCreates++;
        boolean passing = kind == ProviderException.Kind.UNKNOWN || kind == ProviderException.Kind.THROTTLED;
        if (passing && watch.failedCreates < CREATE_ATTEMPTS_MAX) {
            watch.callAt = now.plus(CREATE_RETRY.multipliedBy(watch.failedCreates));
        } else if (watch.certainlyAbsent) {
            fleet.forget(rental);
        } else {
            fleet.put(rental.in(Rental.Phase.TERMINATING, now));
        }
    }
}
