package io.moorage.engine.sharing;

import io.moorage.api.AgentInfo;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.SupplyNote;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Chooses between a preemption and a new machine. If the victims would run again on a rented machine, renting for the waiting work
 * costs the same and loses nothing.
 */
final class RentalChoice {
    private final ClusterSnapshot cluster;
    private final PlannerState state;
    private final List<AgentInfo> machines;

    RentalChoice(ClusterSnapshot cluster, PlannerState state) {
        this.cluster = cluster;
        this.state = state;
        machines = state.templates.values().stream()
                .flatMap(List::stream)
                .map(MachineTemplate::agent)
                .toList();
    }

    /** Returns until when the work should wait for a machine instead of taking this room; empty if it should not. */
    Optional<Instant> awaitedUntil(Work work, RoomSearch.Found room) {
        if (machines.isEmpty()
                || room.preempted().stream().noneMatch(this::wouldBeRentedFor)
                || cluster.quota.shortLimit(work.role(), work.unit).isPresent()
                || !work.pieces.stream()
                        .allMatch(piece -> machines.stream().anyMatch(machine -> work.fitsNew(piece, machine)))) {
            return Optional.empty();
        }
        var note = Optional.ofNullable(state.supplyNotes().get(work.waiting.key));
        var since = work.history.rentingSince;
        if (since != null && note.filter(known -> !known.starting()).isPresent()) {
            return Optional.empty(); // No pool can rent a machine now.
        }
        return Optional.of(Objects.requireNonNullElse(since, cluster.now)
                        .plus(
                                note.filter(SupplyNote::starting).isPresent()
                                        ? Times.RENTAL_AWAITED
                                        : Times.RENTAL_DECIDED_WITHIN))
                .filter(cluster.now::isBefore);
    }

    /** Pools rent only for reported demand. The victim's constraints are not known. */
    private boolean wouldBeRentedFor(Running victim) {
        var need = cluster.axes.resources(victim.frees);
        return state.demands.reports(victim.owner.frameworkId())
                && machines.stream().anyMatch(machine -> AgentSuitability.fitsEmpty(machine, victim.role(), need));
    }
}
