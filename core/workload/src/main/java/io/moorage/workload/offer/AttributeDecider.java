package io.moorage.workload.offer;

import io.moorage.api.Internal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A decider that checks an agent's hostname and attributes against constraints that involve no other agent. */
@Internal
public final class AttributeDecider<W> implements Decider<W> {
    private final Function<W, List<AttributeConstraint>> constraints;

    public AttributeDecider(Function<W, List<AttributeConstraint>> constraints) {
        this.constraints = constraints;
    }

    @Override
    public String name() {
        return "attributes";
    }

    @Override
    public Verdict decide(W work, AgentOffer offer) {
        for (var constraint : constraints.apply(work)) {
            var found = offer.attribute(constraint.attribute());
            if (!constraint.holds(found)) {
                return no(constraint, offer, found);
            }
        }
        return Verdict.YES;
    }

    private static Verdict no(AttributeConstraint constraint, AgentOffer offer, Optional<String> found) {
        return new Verdict.No(
                Verdict.Reason.CONSTRAINT,
                "agent %s does not meet constraint '%s': it has %s"
                        .formatted(
                                offer.label(),
                                constraint,
                                found.map("'%s'"::formatted).orElse("no such attribute")));
    }
}
