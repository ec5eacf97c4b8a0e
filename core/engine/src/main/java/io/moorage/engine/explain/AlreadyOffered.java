package io.moorage.engine.explain;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** It has an offer of the agent and has not answered yet. */
final class AlreadyOffered implements Rule {
    @Override
    public String name() {
        return "already-offered";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return !pair.review().worthwhile(pair.usable()) && !pair.ownOffers().isEmpty();
    }

    @Override
    public String sentence(Pair pair) {
        return "agent '%s' is already offered to this framework: %s"
                .formatted(
                        pair.agentId(),
                        pair.ownOffers().stream()
                                .map(offer -> "offer '%s' of %s, %d ms old"
                                        .formatted(
                                                offer.id().value(),
                                                Amounts.text(offer.resources()),
                                                Duration.between(offer.madeAt(), pair.now())
                                                        .toMillis()))
                                .collect(Collectors.joining(", ")));
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return pair.ownOffers().stream()
                .<Advice>map(offer -> new Advice.AnswerOffer(offer.id(), offer.frameworkId()))
                .toList();
    }
}
