package io.moorage.workload.offer;

import io.moorage.api.Experimental;
import java.util.List;

/** A chain of deciders, evaluated in order. The first verdict other than {@link Verdict.Yes} is the result. */
@Experimental
public final class OfferMatcher<W> {
    private final List<Decider<W>> deciders;

    public OfferMatcher(List<Decider<W>> deciders) {
        this.deciders = List.copyOf(deciders);
    }

    /**
     * The result of matching a workload against an offer.
     *
     * @param decider the name of the decider that gave the verdict, or empty if all deciders accepted
     */
    public record Answer(String decider, Verdict verdict) {
        static final Answer YES = new Answer("", Verdict.YES);
    }

    public Answer match(W work, AgentOffer offer) {
        for (var decider : deciders) {
            var verdict = decider.decide(work, offer);
            if (!(verdict instanceof Verdict.Yes)) {
                return new Answer(decider.name(), verdict);
            }
        }
        return Answer.YES;
    }
}
