package io.moorage.simulation;

import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.Quota;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerEvent.Rescind;
import io.moorage.engine.change.LiveChange.EpochStarted;
import io.moorage.engine.change.LiveChange.FilterSet;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.effect.Effect.SendOffers;
import io.moorage.engine.effect.Effect.SendToFramework;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.turn.Turn;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * I16: only frameworks that say so share an offer, and only in roles under the same quotas that may have all of it. Each hears of it when it
 * may accept it, and a rescind once it may not, unless it said so itself.
 */
final class OptimisticInvariant {
    private Optional<ClusterState> before = Optional.empty();
    private List<MadeOffer> shared = List.of();

    /** What a turn broke. Turns of one leadership come one after the other. */
    Optional<String> brokenBy(Turn turn) {
        var earlier = before.filter(state -> turn.changes().stream().noneMatch(EpochStarted.class::isInstance));
        var sharedBefore = shared;
        before = Optional.of(turn.after());
        shared = shared(turn.after());
        return shared.stream()
                .flatMap(offer -> offer.offeredTo()
                        .filter(id -> !shares(turn.after(), id, offer))
                        .map(id -> "I16: offer '%s' is shared with '%s', which is not eligible for it."
                                .formatted(offer.id().value(), id.value())))
                .findFirst()
                .or(() -> earlier.flatMap(state -> untold(state, sharedBefore, turn)))
                .or(() -> earlier.flatMap(state -> unheard(state, shared, turn)))
                .or(() -> earlier.flatMap(state -> left(state, sharedBefore, turn)));
    }

    private static List<MadeOffer> shared(ClusterState state) {
        return state.live().offers().all().stream()
                .filter(offer -> !offer.sharers().isEmpty())
                .toList();
    }

    private static boolean shares(ClusterState state, FrameworkId id, MadeOffer offer) {
        var role = offer.roleOf(id).orElseThrow();
        return state.live()
                        .framework(id)
                        .map(LiveFramework::info)
                        .filter(info -> info.roles().contains(role))
                        .filter(info -> info.offerTerms(role).optimistic())
                        .isPresent()
                && offer.resources().allocatableTo(role).equals(offer.resources())
                && state.decided().roles().values().stream()
                        .filter(decided -> !decided.quota().equals(Quota.NONE))
                        .allMatch(decided ->
                                role.within(decided.role()) == offer.role().within(decided.role()));
    }

    private static Optional<String> untold(ClusterState before, List<MadeOffer> shared, Turn turn) {
        return shared.stream()
                .filter(offer -> turn.after().live().offers().find(offer.id()).isEmpty())
                .filter(offer -> untold(before, turn, offer) > 1)
                .map(offer -> "I16: offer '%s' ended, but not every framework sharing it was notified."
                        .formatted(offer.id().value()))
                .findFirst();
    }

    /** How many still listen and heard nothing. */
    private static long untold(ClusterState before, Turn turn, MadeOffer offer) {
        var told = told(turn, offer);
        return offer.offeredTo()
                .filter(id -> !told.contains(id) && listens(before, turn, id))
                .count();
    }

    private static Set<FrameworkId> told(Turn turn, MadeOffer offer) {
        var told = new HashSet<FrameworkId>();
        for (var effect : turn.effects()) {
            if (effect instanceof SendToFramework sent && sent.event().equals(new Rescind(offer.id()))) {
                told.add(sent.frameworkId());
            }
        }
        return told;
    }

    private static boolean listens(ClusterState before, Turn turn, FrameworkId id) {
        return incarnation(before, id).isPresent() && incarnation(before, id).equals(incarnation(turn.after(), id));
    }

    /** One that may accept an offer since this turn and was not told so. */
    private static Optional<String> unheard(ClusterState before, List<MadeOffer> shared, Turn turn) {
        var fresh = new HashMap<OfferId, Set<FrameworkId>>();
        for (var offer : shared) {
            var known = before.live().offers().find(offer.id()).stream()
                    .flatMap(MadeOffer::offeredTo)
                    .toList();
            var added = offer.offeredTo().filter(id -> !known.contains(id)).collect(Collectors.toSet());
            if (!added.isEmpty()) {
                fresh.put(offer.id(), added);
            }
        }
        if (!fresh.isEmpty()) {
            for (var effect : turn.effects()) {
                if (effect instanceof SendOffers sent) {
                    sent.offers()
                            .ids()
                            .forEach(id ->
                                    fresh.getOrDefault(id, new HashSet<>()).remove(sent.frameworkId()));
                }
            }
        }
        return fresh.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> "I16: offer '%s' is shared with '%s', which did not receive it."
                        .formatted(
                                entry.getKey().value(),
                                entry.getValue().iterator().next().value()))
                .findFirst();
    }

    /** One that shared an offer, which others still have, and may accept it no more without having declined or heard a rescind. */
    private static Optional<String> left(ClusterState before, List<MadeOffer> shared, Turn turn) {
        for (var offer : shared) {
            var still = turn.after().live().offers().find(offer.id());
            var gone = offer.offeredTo()
                    .filter(id -> still.isPresent() && !still.get().offeredTo(id) && listens(before, turn, id))
                    .filter(id -> !told(turn, offer).contains(id) && !declined(turn, offer, id))
                    .findFirst();
            if (gone.isPresent()) {
                return Optional.of("I16: offer '%s' is no longer shared with '%s', which was not notified."
                        .formatted(offer.id().value(), gone.get().value()));
            }
        }
        return Optional.empty();
    }

    private static boolean declined(Turn turn, MadeOffer offer, FrameworkId id) {
        return turn.changes().stream()
                .anyMatch(change -> change instanceof FilterSet set
                        && set.frameworkId().equals(id)
                        && set.agentId().equals(offer.agentId()));
    }

    private static Optional<Incarnation> incarnation(ClusterState state, FrameworkId id) {
        return state.live().framework(id).flatMap(LiveFramework::incarnation);
    }
}
