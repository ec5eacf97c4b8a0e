package io.moorage.pools.fleet;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.machine.Retirement;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Advances the machines of one pool, given a complete survey and the provider's last list. */
record Reconciler(Fleet fleet, ProviderCalls calls, Turn turn, Pool pool) {
    /** How long a list may lack a new machine. */
    static final Duration LIST_LAG_MAX = Duration.ofMinutes(5);

    /** How long a list may lack a machine that it has included, or include one that was deleted. */
    static final Duration LIST_FLICKER_MAX = Duration.ofSeconds(30);

    /** A create call can take effect until its timeout, and the machine appears in lists some time after that. */
    static final Duration TOMBSTONE = NodeProvider.TIMEOUT.multipliedBy(2).plus(LIST_LAG_MAX);

    /** How long a new agent may be admitted but not connected. */
    private static final Duration CONNECT_MAX = Duration.ofSeconds(30);

    static final Duration DISCONNECTED_MAX = Duration.ofMinutes(15);
    static final Duration DRAIN_MAX = Duration.ofHours(1);
    private static final Duration INTERRUPTION_GRACE = Duration.ofSeconds(60);
    private static final Duration REMOVAL_GRACE = Duration.ofMinutes(10);

    /** As for {@code moor drain}. */
    private static final Duration REMOVAL_TIME_TO_MOVE = Duration.ofMinutes(5);

    /** The one step that cannot wait for a complete survey. The master ignores it until a restore is confirmed. */
    void drainInterrupted(List<RentedAgent> agents) {
        for (var agent : agents) {
            if (agent.state() == RentedAgent.State.ACTIVE
                    && listing().shows(agent.machineId(), Machine.State.INTERRUPTED)) {
                drain(agent, INTERRUPTION_GRACE, pool.spec().timeToMove());
            }
        }
    }

    void reconcile(List<RentedAgent> agents) {
        var byMachine = new HashMap<String, RentedAgent>();
        // A machine that registered twice is represented by its connected agent.
        agents.forEach(agent -> byMachine.merge(
                agent.machineId(), agent, (one, other) -> one.state() == RentedAgent.State.DISCONNECTED ? other : one));
        sortByOwner(byMachine);
        for (var agent : byMachine.values()) {
            // A machine that is newer than a restored backup can end before any list shows it.
            if (agent.state() == RentedAgent.State.DISCONNECTED
                    && fleet.rental(agent.machineId()).isEmpty()
                    && !listing().showsAlive(agent.machineId())) {
                fleet.put(Rental.found(agent.machineId(), pool.spec(), turn.now()));
            }
        }
        for (var rental : fleet.rentals(pool)) {
            fleet.watch(rental).observe(Optional.ofNullable(byMachine.get(rental.id())), turn.now());
            if (listing().received() || fleet.ownership().owns(rental)) {
                advance(compareWithList(rental));
            }
        }
        if (pool.active()) {
            new Surplus(fleet, turn, pool).enforceLimits();
        } else {
            finishRemoval();
        }
    }

    /** Adopts the machines whose agents have joined, and keeps no record of a running machine that may be another cluster's. */
    private void sortByOwner(Map<String, RentedAgent> agents) {
        var ownership = fleet.ownership();
        var unknown = new ArrayList<Rental>();
        for (var machine : listing().machines().values()) {
            var stored = fleet.rental(machine.id());
            if (!listing().showsAlive(machine.id())
                    || stored.filter(ownership::owns).isPresent()) {
                continue;
            }
            var found = Rental.found(machine.id(), pool.spec(), turn.now()).reported(machine, true);
            if (Optional.ofNullable(agents.get(machine.id()))
                    .filter(ownership::hasJoined)
                    .isPresent()) {
                fleet.put(ownership.claim(stored.orElse(found)));
            } else {
                stored.ifPresent(fleet::forget);
                unknown.add(found);
            }
        }
        fleet.watch(pool).unknown = List.copyOf(unknown);
    }

    private Rental compareWithList(Rental rental) {
        var watch = fleet.watch(rental);
        var machine = listing().machines().get(rental.id());
        if (machine != null) {
            watch.missingSince = Optional.empty();
            var reported = rental.reported(machine, true);
            if (!rental.live() && rental.providerId().isEmpty() && listing().showsAlive(rental.id())) {
                // A late create call may have overtaken the deletion, so the machine must keep counting towards the
                // limits.
                watch.chargedUntil = Optional.of(turn.now());
                reported = reported.in(Rental.Phase.TERMINATING, turn.now());
            }
            return fleet.put(reported);
        }
        if (watch.missingSince.isEmpty() && listing().notBefore(rental.requestedAt())) {
            watch.missingSince = Optional.of(listing().requestedAt());
        }
        return rental;
    }

    private void advance(Rental rental) {
        switch (rental.phase()) {
            case REQUESTED, STARTING, FOUND -> awaitAgent(rental);
            case JOINED -> supervise(rental);
            case TERMINATING -> terminate(rental);
            case DELETED -> awaitAbsence(rental);
        }
    }

    private void awaitAgent(Rental rental) {
        var now = turn.now();
        var health = fleet.watch(pool).health;
        var type = rental.type().orElse("");
        var watch = fleet.watch(rental);
        if (rental.starting()
                && watch.is(RentedAgent.State.DISCONNECTED)
                && !watch.hasBeen(RentedAgent.State.DISCONNECTED, CONNECT_MAX, now)) {
            return; // The survey does not count the agent as supply yet, so the machine must still count as starting.
        }
        if (fleet.agent(rental).isPresent()) {
            if (rental.starting()) {
                health.succeeded(ProviderHealth.Step.JOIN, type);
                fleet.pool(pool.id())
                        .ifPresent(stored -> fleet.put(stored.withBoot(Duration.between(rental.requestedAt(), now))));
            }
            enter(rental, Rental.Phase.JOINED);
        } else if (rental.phase() == Rental.Phase.FOUND) {
            fleet.forget(rental); // Nothing shows that it is ours. If a later list has it, it becomes an unknown one.
        } else if (!pool.active()) {
            enter(rental, Rental.Phase.TERMINATING);
        } else if (listing().shows(rental.id(), Machine.State.INTERRUPTED)) {
            health.failed(
                    ProviderHealth.Step.CAPACITY,
                    type,
                    "'%s' was interrupted while it started.%s"
                            .formatted(
                                    rental.id(), listing().reason(rental.id()).orElse("")),
                    now);
            enter(rental, Rental.Phase.TERMINATING);
        } else if (ended(rental) || rental.isOverdue(pool.spec(), now)) {
            if (rental.phase() == Rental.Phase.STARTING) {
                var cause = ended(rental) ? "ended before it joined" : "did not join within 'joinTimeout'";
                var hint = listing()
                        .reason(rental.id())
                        .orElse(" Check that the machines run the agent and can reach the masters.");
                health.failed(ProviderHealth.Step.JOIN, type, "'%s' %s.%s".formatted(rental.id(), cause, hint), now);
            }
            enter(rental, Rental.Phase.TERMINATING);
        } else if (rental.phase() == Rental.Phase.REQUESTED) {
            calls.create(turn, pool, rental);
        }
    }

    private void supervise(Rental rental) {
        var watch = fleet.watch(rental);
        boolean expendable = !watch.kept() || pool.phase() == Pool.Phase.PURGED;
        boolean stuck = watch.hasBeen(
                        RentedAgent.State.DISCONNECTED, pool.active() ? DISCONNECTED_MAX : Duration.ZERO, turn.now())
                || watch.hasBeen(RentedAgent.State.RETIRING, DRAIN_MAX, turn.now());
        if (watch.agent.isEmpty() || (stuck && expendable)) {
            enter(rental, Rental.Phase.TERMINATING);
        } else if (ended(rental)) {
            markGone(rental);
        } else if (listing().shows(rental.id(), Machine.State.INTERRUPTED)) {
            drain(rental, INTERRUPTION_GRACE, pool.spec().timeToMove());
        } else if (!pool.active() && expendable) {
            drain(rental, REMOVAL_GRACE, pool.phase() == Pool.Phase.PURGED ? Duration.ZERO : REMOVAL_TIME_TO_MOVE);
        }
    }

    private void terminate(Rental rental) {
        var watch = fleet.watch(rental);
        if (watch.agent.isEmpty()
                || ended(rental)
                || watch.is(RentedAgent.State.DISCONNECTED)
                || watch.hasBeen(RentedAgent.State.RETIRING, DRAIN_MAX, turn.now())) {
            if (fleet.ownership().owns(rental)) {
                calls.delete(turn, pool, rental);
            } else {
                fleet.deleted(rental, turn.now()); // If a later list has the machine, it becomes an unknown one.
            }
        } else {
            // The agent connected late. An earlier delete call may still take effect, so the machine cannot stay.
            drain(rental, INTERRUPTION_GRACE, Duration.ZERO);
        }
        if (ended(rental)) {
            markGone(rental);
        }
    }

    private void awaitAbsence(Rental rental) {
        if (listing().showsAlive(rental.id())) {
            if (listing().notBefore(rental.phaseSince().plus(LIST_FLICKER_MAX))) {
                fleet.watch(rental).chargedUntil = Optional.of(turn.now());
                enter(rental, Rental.Phase.TERMINATING);
            }
        } else if (fleet.agent(rental).isPresent()) {
            if (ended(rental)) {
                markGone(rental);
            } else if (fleet.watch(rental).is(RentedAgent.State.ACTIVE)) {
                enter(rental, Rental.Phase.TERMINATING);
            }
        } else if (listing().notBefore(rental.phaseSince().plus(TOMBSTONE))) {
            fleet.forget(rental);
        }
    }

    /** Returns whether the machine no longer exists. An active agent outweighs a list that lacks its machine. */
    private boolean ended(Rental rental) {
        var watch = fleet.watch(rental);
        var patience = rental.listed() && !watch.kept() ? LIST_FLICKER_MAX : LIST_LAG_MAX;
        return listing().shows(rental.id(), Machine.State.TERMINATED)
                || (rental.phase() != Rental.Phase.REQUESTED
                        && !watch.is(RentedAgent.State.ACTIVE)
                        && watch.missingSince
                                .filter(since -> listing().notBefore(since.plus(patience)))
                                .isPresent());
    }

    private void finishRemoval() {
        if (pool.phase() != Pool.Phase.CLEARED && !fleet.unknown(pool).isEmpty()) {
            return; // Nothing would report these machines any more.
        }
        var rentals = fleet.rentals(pool);
        if (listing().received() && rentals.isEmpty()) {
            fleet.forget(pool);
        } else if (listing().received()
                && rentals.stream()
                        .noneMatch(rental -> rental.live()
                                || listing().showsAlive(rental.id())
                                || !listing().notBefore(rental.phaseSince()))) {
            fleet.put(pool.in(Pool.Phase.CLEARED));
        }
    }

    private void enter(Rental rental, Rental.Phase phase) {
        advance(fleet.put(rental.in(phase, turn.now())));
    }

    private void drain(Rental rental, Duration grace, Duration timeToMove) {
        var watch = fleet.watch(rental);
        if (watch.is(RentedAgent.State.ACTIVE) || watch.is(RentedAgent.State.DEACTIVATED)) {
            drain(watch.agent.orElseThrow(), grace, timeToMove);
        }
    }

    private void drain(RentedAgent agent, Duration grace, Duration timeToMove) {
        turn.call(new SchedulerCall.RetireAgent(
                agent.id(), Retirement.DRAIN, Optional.of(grace), Optional.of(timeToMove)));
    }

    private void markGone(Rental rental) {
        fleet.retire(turn, rental, Retirement.GONE);
    }

    private Listing listing() {
        return fleet.watch(pool).listing;
    }
}
