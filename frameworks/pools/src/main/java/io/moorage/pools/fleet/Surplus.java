package io.moorage.pools.fleet;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.machine.Retirement;
import io.moorage.workload.Turn;
import java.util.Comparator;

/** Brings one pool back within a lowered maximum or budget, given a complete survey. It kills no task that would keep a machine. */
record Surplus(Fleet fleet, Turn turn, Pool pool) {
    /** Why a machine should stay, the strongest reason first. Surplus machines are last, so that the choice is stable. */
    private enum Claim {
        OPERATOR,
        DATA,
        BUSY,
        IDLE,
        DISCONNECTED,
        STARTING,
        SURPLUS
    }

    void enforceLimits() {
        var machines = fleet.machines(pool).stream()
                .filter(rental -> rental.starting() || rental.phase() == Rental.Phase.JOINED)
                .filter(rental -> !fleet.watch(rental).is(RentedAgent.State.RETIRING)
                        && !fleet.watch(pool).listing.shows(rental.id(), Machine.State.INTERRUPTED))
                .sorted(Comparator.comparing(this::claim)
                        .thenComparingDouble(Rental::pricePerHour)
                        .thenComparingLong(Rental::sequence))
                .toList();
        int count = 0;
        double cost = 0;
        for (var rental : machines) {
            if (claim(rental) == Claim.OPERATOR || pool.spec().allows(count + 1, cost + rental.pricePerHour())) {
                count++;
                cost += rental.pricePerHour();
                keep(rental);
            } else {
                shed(rental);
            }
        }
    }

    private Claim claim(Rental rental) {
        var state = fleet.state(rental);
        if (state == MachineState.DEACTIVATED) {
            return Claim.OPERATOR;
        }
        if (fleet.watch(rental).kept()) {
            return Claim.DATA;
        }
        if (rental.surplus()) {
            return Claim.SURPLUS;
        }
        return switch (state) {
            case BUSY -> Claim.BUSY;
            case IDLE -> Claim.IDLE;
            case STARTING -> Claim.STARTING;
            default -> Claim.DISCONNECTED;
        };
    }

    private void keep(Rental rental) {
        if (rental.surplus()) {
            fleet.retire(turn, fleet.put(rental.asSurplus(false)), Retirement.CANCEL);
        }
    }

    private void shed(Rental rental) {
        if (!rental.starting()) {
            fleet.retire(turn, fleet.put(rental.asSurplus(true)), Retirement.WHEN_IDLE);
        } else if (fleet.agent(rental).isEmpty()) {
            fleet.put(rental.in(Rental.Phase.TERMINATING, turn.now()));
        }
    }
}
