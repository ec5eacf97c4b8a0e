package io.moorage.simulation;

import io.moorage.api.OfferSlice;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.state.ClusterState;
import java.util.List;
import java.util.Optional;

/**
 * I13: no outstanding offer is of an agent that a rule bars its framework from, whoever of the two has changed since; and who wants
 * slices has offers of just that size, and no more of them than it wants. Who does not know what is revocable or shared is offered none.
 */
record RulesInvariant(OfferRules rules) {
    /** @param offers outstanding ones of that state */
    Optional<String> brokenBy(ClusterState state, List<MadeOffer> offers) {
        return offers.stream().flatMap(offer -> broken(state, offer).stream()).findFirst();
    }

    private Optional<String> broken(ClusterState state, MadeOffer offer) {
        var framework = state.live().framework(offer.frameworkId());
        var agent = state.agent(offer.agentId());
        if (framework.isEmpty() || agent.isEmpty()) {
            return Optional.of(
                    "I13: offer '%s' refers to agent '%s' and framework '%s', but one of them does not exist."
                            .formatted(
                                    offer.id().value(),
                                    offer.agentId().value(),
                                    offer.frameworkId().value()));
        }
        var info = framework.get().info();
        var host = agent.get().info();
        var slice = info.offerTerms(offer.role()).slice();
        if (slice.isPresent() && !isSlice(slice.get(), state, offer)) {
            return Optional.of(
                    "I13: '%s' wants %s, but was offered %s.".formatted(info.name(), slice.get(), offer.resources()));
        }
        var known = info.offerTerms(offer.role()).revocable().isPresent()
                ? offer.resources().nonRevocable()
                : offer.resources();
        if (!known.knownTo(info.capabilities()).equals(known)) {
            return Optional.of("I13: '%s' was offered %s, but lacks the capability for revocable or shared resources."
                    .formatted(info.name(), offer.resources()));
        }
        return rules.refusal(info, offer.role(), host)
                .map(rule -> "I13: '%s' is offered to '%s' against the rule '%s'."
                        .formatted(host.hostname(), info.name(), rule.name()));
    }

    private static boolean isSlice(OfferSlice slice, ClusterState state, MadeOffer offer) {
        var offered =
                offer.resources().filter(kind -> !kind.persistent()).flattened().byName();
        long held = state.live().offers().of(offer.frameworkId()).stream()
                .filter(other -> other.role().equals(offer.role()))
                .count();
        return offered.equals(slice.size()) && held <= slice.count();
    }
}
