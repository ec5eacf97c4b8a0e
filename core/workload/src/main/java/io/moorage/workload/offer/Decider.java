package io.moorage.workload.offer;

import io.moorage.api.Experimental;

/**
 * A single placement check of a workload against an agent's offer. Implementations must be stateless and deterministic,
 * and a verdict must never improve as an agent's resources shrink during a round. The check runs for every pair of
 * workload and offer, so it must be fast.
 *
 * @param <W> the framework's description of a workload
 */
@Experimental
@FunctionalInterface
public interface Decider<W> {
    Verdict decide(W work, AgentOffer offer);

    /** Returns the name shown in explanations, in one or two words. */
    default String name() {
        return "scheduler";
    }

    /** Gives a name to a decider that is written as a lambda. */
    static <W> Decider<W> named(String name, Decider<W> decider) {
        return new Decider<>() {
            @Override
            public Verdict decide(W work, AgentOffer offer) {
                return decider.decide(work, offer);
            }

            @Override
            public String name() {
                return name;
            }
        };
    }
}
