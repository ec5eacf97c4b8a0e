package io.moorage.engine.change;

import io.moorage.api.FrameworkId;
import java.util.Optional;

/**
 * Why an offer is over for those who did not end it.
 *
 * @param by the framework that ended it, if one did
 */
public record OfferEnd(Cause cause, Optional<FrameworkId> by) {
    public enum Cause {
        ACCEPTED("another framework accepted the same resources first"),
        GIVEN_UP("the framework that had first choice declined the resources"),
        UNANSWERED("the offer timed out"),
        AGENT_AWAY("the agent disconnected"),
        AGENT_ANEW("the agent re-registered"),
        AGENT_LEFT("the agent was removed or its machine was taken down"),
        AGENT_WITHHELD("an operator deactivated the agent or started draining it"),
        MAINTENANCE("the maintenance schedule of the agent's machine changed"),
        QUOTAS("an operator updated quotas"),
        CONVERTED("reservations or volumes on the agent changed"),
        REVOKED("regular tasks need the revocable resources"),
        HELD("the resources are held for work that has waited longer");

        private final String sentence;

        Cause(String sentence) {
            this.sentence = sentence;
        }

        public String sentence() {
            return sentence;
        }
    }

    public static OfferEnd of(Cause cause) {
        return new OfferEnd(cause, Optional.empty());
    }

    public static OfferEnd by(FrameworkId frameworkId, Cause cause) {
        return new OfferEnd(cause, Optional.of(frameworkId));
    }
}
