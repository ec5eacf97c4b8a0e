package io.moorage.engine.explain;

import io.moorage.engine.change.MadeOffer;
import java.util.Comparator;
import java.util.List;

/** The framework has not answered as many offers as it may hold, or will not have once the next ones are made. */
final class EnoughOffers implements Rule {
    @Override
    public String name() {
        return "enough-offers";
    }

    @Override
    public boolean saysNo(Pair pair) {
        return pair.review().holdsEnough();
    }

    @Override
    public String sentence(Pair pair) {
        return "framework '%s' has reached its offer limit, with %d outstanding"
                .formatted(
                        pair.review().claimant().frameworkId().value(),
                        pair.unanswered().size());
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return pair.unanswered().stream()
                .min(Comparator.comparing(MadeOffer::madeAt))
                .<Advice>map(offer -> new Advice.AnswerOffer(offer.id(), offer.frameworkId()))
                .stream()
                .toList();
    }
}
