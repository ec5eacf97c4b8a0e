package io.moorage.service.engine.launch;

import io.moorage.api.FaultDomain;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Decider;
import io.moorage.workload.offer.Verdict;
import io.moorage.workload.spec.TaskSpec;
import java.util.Optional;
import java.util.Set;

/**
 * A decider that keeps apps in the masters' region unless they have a constraint on the region or zone, as Marathon does.
 * An agent without a fault domain is local.
 */
public record RegionDecider(Optional<String> localRegion) implements Decider<Candidate> {
    private static final Set<String> DOMAIN_FIELDS = Set.of(AgentOffer.REGION, AgentOffer.ZONE);

    @Override
    public String name() {
        return "region";
    }

    @Override
    public Verdict decide(Candidate candidate, AgentOffer offer) {
        return allows(candidate.app().spec(), offer)
                ? Verdict.YES
                : new Verdict.No(
                        Verdict.Reason.CONSTRAINT,
                        "agent %s is in the remote region '%s', which needs a constraint on @region or @zone"
                                .formatted(
                                        offer.label(),
                                        offer.domain().orElseThrow().region()));
    }

    public boolean allows(TaskSpec spec, AgentOffer offer) {
        return allows(spec, offer.domain());
    }

    public boolean allows(TaskSpec spec, Optional<FaultDomain> domain) {
        return domain.isEmpty() || domain.map(FaultDomain::region).equals(localRegion) || allowsRemote(spec);
    }

    public static boolean allowsRemote(TaskSpec spec) {
        return spec.constraints().stream().anyMatch(constraint -> DOMAIN_FIELDS.contains(constraint.field()));
    }
}
