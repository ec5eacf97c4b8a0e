package io.moorage.workload.offer;

import io.moorage.api.Experimental;

/**
 * Begins nothing on an agent whose machine is maintained soon or now: what runs once might not end before, and what is to run on would
 * have to leave again.
 */
@Experimental(since = "0.1")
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
                        "agent '%s' is scheduled for maintenance %s; launches stop %d minutes before the window"
                                .formatted(offer.agentId().value(), unavailable, AgentOffer.SOON.toMinutes())))
                .orElse(Verdict.YES);
    }
}
