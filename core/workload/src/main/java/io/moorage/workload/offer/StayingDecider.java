package io.moorage.workload.offer;

import io.moorage.api.Experimental;

/**
 * A decider that rejects agents with current or imminent maintenance. A one-off task might not finish in time there,
 * and a long-running task would have to move again.
 */
@Experimental
public final class StayingDecider<W> implements Decider<W> {
    @Override
    public String name() {
        return "maintenance";
    }

    @Override
    public Verdict decide(W work, AgentOffer offer) {
        return offer.leaving()
                .<Verdict>map(unavailable -> new Verdict.No(
                        Verdict.Reason.MAINTENANCE,
                        "agent %s is scheduled for maintenance %s; launches stop %d minutes before the window"
                                .formatted(offer.label(), unavailable, AgentOffer.SOON.toMinutes())))
                .orElse(Verdict.YES);
    }
}
