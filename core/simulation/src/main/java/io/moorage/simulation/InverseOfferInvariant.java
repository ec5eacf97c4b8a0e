package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.change.LiveChange.InverseOfferAnswered;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.InverseStanding;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * I15: a scheduler was asked once for each agent that its framework is to leave, holds nothing that is void, and hears again when what
 * it said has run out. Follows what schedulers were really told, turn by turn.
 */
final class InverseOfferInvariant {
    /** Longer than a decision is ever on its way: the registry's disk stands still for less. */
    private static final Duration RELEASE_TAKES = Duration.ofMinutes(1);

    private final Map<Incarnation, Map<OfferId, AgentId>> told = new HashMap<>();
    /** Release requests are rescinded with the same event. */
    private final Set<OfferId> releases = new HashSet<>();

    private Instant beforeStep = Instant.MIN;
    private Instant stepReleasedBy = Instant.MIN;

    void clockStepped(Duration step, Instant now) {
        beforeStep = earliestDecision(now.minus(step));
        stepReleasedBy = now.plus(RELEASE_TAKES);
    }

    /** A turn that is released soon after a step of the clock may have been decided before it. */
    private Instant earliestDecision(Instant released) {
        return released.isBefore(stepReleasedBy) && beforeStep.isBefore(released) ? beforeStep : released;
    }

    /** The scheduler hears this now. */
    Optional<String> told(Incarnation incarnation, SchedulerEvent event) {
        var open = told.computeIfAbsent(incarnation, heard -> new HashMap<>());
        if (event instanceof SchedulerEvent.Error) {
            open.clear(); // an error ends the subscription, so no rescinds follow
        }
        if (event instanceof SchedulerEvent.ReleaseRequested release) {
            release.requests().stream().filter(one -> !one.idleOnly()).forEach(one -> releases.add(one.id()));
        }
        if (event instanceof SchedulerEvent.RescindInverseOffer rescind
                && !releases.remove(rescind.inverseOfferId())
                && open.remove(rescind.inverseOfferId()) == null) {
            return Optional.of("I15: inverse offer '%s' was rescinded but never sent."
                    .formatted(rescind.inverseOfferId().value()));
        }
        if (event instanceof SchedulerEvent.InverseOffers asked) {
            for (var offer : asked.inverseOffers()) {
                if (open.put(offer.id(), offer.agentId()) != null) {
                    return Optional.of("I15: inverse offer '%s' was sent twice."
                            .formatted(offer.id().value()));
                }
            }
        }
        return Optional.empty();
    }

    /** After all that the turn told. */
    Optional<String> brokenBy(Turn turn, Collection<Incarnation> running, Instant now) {
        told.keySet().retainAll(running);
        boolean nobodyAsked = turn.after().live().inverseOffers().isEmpty()
                && told.values().stream().allMatch(Map::isEmpty);
        if (nobodyAsked
                && turn.after().decided().maintenance().schedule().windows().isEmpty()) {
            return Optional.empty();
        }
        var standings = turn.after().live().inverseOffers().all();
        for (var incarnation : running) {
            var open = told.getOrDefault(incarnation, new HashMap<>());
            var outstanding = standings.stream()
                    .filter(standing -> standing.isOutstanding(incarnation))
                    .collect(Collectors.toMap(
                            standing -> standing.outstanding().orElseThrow().id(), InverseStanding::agentId));
            var answered = answered(turn, incarnation);
            open.entrySet()
                    .removeIf(heard -> !outstanding.containsKey(heard.getKey()) && answered.contains(heard.getValue()));
            if (!open.equals(outstanding)) {
                return Optional.of("I15: %s holds the inverse offers %s, but the master lists %s as outstanding."
                        .formatted(incarnation, open, outstanding));
            }
        }
        return turn.after().agents().stream()
                .flatMap(agent -> unasked(turn.after(), agent, earliestDecision(now)).stream())
                .findFirst();
    }

    /** Of which agents it has answered what it was asked. */
    private static Set<AgentId> answered(Turn turn, Incarnation incarnation) {
        Set<AgentId> answered = new HashSet<>();
        for (var change : turn.changes()) {
            if (change instanceof InverseOfferAnswered answer
                    && turn.after()
                            .live()
                            .framework(answer.frameworkId())
                            .flatMap(LiveFramework::incarnation)
                            .filter(incarnation::equals)
                            .isPresent()) {
                answered.add(answer.agentId());
            }
        }
        return answered;
    }

    private static Optional<String> unasked(ClusterState state, LiveAgent agent, Instant now) {
        var window = state.decided().maintenance().windowOf(agent.info());
        if (window.isEmpty() || !agent.connected()) {
            return Optional.empty();
        }
        return agent.tasks().values().stream()
                .filter(task -> !task.latest().terminal())
                .map(task -> task.key().frameworkId())
                .distinct()
                .filter(framework -> state.live()
                        .framework(framework)
                        .filter(LiveFramework::connected)
                        .isPresent())
                .filter(framework -> !isAsked(state, agent.id(), framework, now))
                .findFirst()
                .map(framework ->
                        "I15: framework '%s' has tasks on agent '%s', which is scheduled for maintenance, but received no inverse offer."
                                .formatted(framework.value(), agent.id().value()));
    }

    private static boolean isAsked(ClusterState state, AgentId agentId, FrameworkId frameworkId, Instant now) {
        return state.live()
                .inverseOffers()
                .find(agentId, frameworkId)
                .filter(standing -> standing.outstanding().isPresent()
                        || standing.againAt()
                                .filter(again -> again.plus(RELEASE_TAKES).isAfter(now))
                                .isPresent())
                .isPresent();
    }
}
