package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.demand.SharingLabels;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.LiveChange.EpochStarted;
import io.moorage.engine.change.LiveChange.OfferEnded;
import io.moorage.engine.change.LiveChange.TaskUpdated;
import io.moorage.engine.change.LiveChange.TasksLaunched;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The exception to I14: a framework may get the resources of its terminated task back on an agent that is held for a starved role.
 * Each such place allows one outstanding offer at a time. It ends with the launch on that offer, or when the task's hold expires.
 */
final class ReplacementPlaces {
    private final List<Place> places = new ArrayList<>();

    private static final class Place {
        final Claimant owner;
        final AgentId agent;
        final Resources resources;
        final Instant until;
        Optional<OfferId> offer = Optional.empty();

        Place(LiveTask task, Instant until) {
            owner = new Claimant(task.key().frameworkId(), task.role());
            agent = task.agentId();
            resources = Holdings.counted(task.info().resources()).scalars();
            this.until = until;
        }
    }

    /** Must be called for every turn, before {@link #claim} is called for the turn's offers. */
    void follow(ClusterState before, Turn turn, Instant decidedAt) {
        places.removeIf(place -> !place.until.isAfter(decidedAt));
        for (var change : turn.changes()) {
            switch (change) {
                case EpochStarted started -> places.clear();
                case TaskUpdated updated
                when updated.latest().terminal() ->
                    before.agent(updated.agentId())
                            .map(agent -> agent.tasks().get(updated.task()))
                            .filter(task -> !task.latest().terminal())
                            .ifPresent(task -> terminated(before, task, decidedAt));
                case OfferEnded ended -> offerEnded(turn, ended.offerId());
                default -> {}
            }
        }
    }

    /** Assigns the offer to the smallest place that covers it. Returns false if there is no such place. */
    boolean claim(OfferId offer, Claimant claimant, AgentId agent, Resources resources) {
        var offered = Holdings.counted(resources).scalars();
        var found = places.stream()
                .filter(place -> place.offer.isEmpty()
                        && place.owner.equals(claimant)
                        && place.agent.equals(agent)
                        && place.resources.contains(offered))
                .min(Comparator.comparingLong((Place place) -> place.resources.thousandths(Resources.CPUS))
                        .thenComparingLong(place -> place.resources.thousandths(Resources.MEM)));
        found.ifPresent(place -> place.offer = Optional.of(offer));
        return found.isPresent();
    }

    /** A preempted task leaves no place, because its resources are the ones that the starved role needs. */
    private void terminated(ClusterState state, LiveTask task, Instant now) {
        var kill = state.decided().killIntents().get(task.key());
        var hold = state.live()
                .framework(task.key().frameworkId())
                .map(owner -> SharingLabels.hold(owner.info(), task.info()))
                .orElse(Duration.ZERO);
        if (!hold.isZero() && (kill == null || kill.preemption().isEmpty())) {
            places.add(new Place(task, now.plus(hold)));
        }
    }

    private void offerEnded(Turn turn, OfferId offer) {
        for (var place : List.copyOf(places)) {
            if (place.offer.equals(Optional.of(offer))) {
                place.offer = Optional.empty();
                if (launches(turn, place)) {
                    places.remove(place);
                }
            }
        }
    }

    private static boolean launches(Turn turn, Place place) {
        return turn.changes().stream()
                .anyMatch(change -> change instanceof TasksLaunched launched
                        && launched.frameworkId().equals(place.owner.frameworkId())
                        && launched.agentId().equals(place.agent));
    }
}
