package io.moorage.workload.spec;

import io.moorage.api.Experimental;
import io.moorage.api.FaultDomain;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.offer.AgentOffer;
import io.moorage.workload.offer.Decider;
import io.moorage.workload.offer.OfferMatcher;
import io.moorage.workload.offer.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The masters' region, in which a region-aware framework keeps the workloads that do not set {@code remoteRegions}. An agent
 * without a fault domain is in it.
 *
 * @param name empty if the masters have no fault domain, in which case no agent is remote
 */
@Experimental
public record HomeRegion(Optional<String> name) {
    public static final HomeRegion NONE = new HomeRegion(Optional.empty());

    public static HomeRegion of(Start start) {
        return new HomeRegion(Optional.ofNullable(start.config().get("master_region")));
    }

    /** Returns the agent's region, which is empty only if the masters have none. */
    public Optional<String> regionOf(AgentOffer offer) {
        return name.map(home -> offer.domain().map(FaultDomain::region).orElse(home));
    }

    /** Returns the offers that a {@link TaskCandidate} should compare. A remote one would form an empty group that blocks GROUP_BY. */
    public List<AgentOffer> compared(TaskSpec spec, List<AgentOffer> offers) {
        return spec.dependsOnPeers()
                ? offers.stream().filter(offer -> allows(spec, offer)).toList()
                : offers;
    }

    /** Returns the decider that rejects remote agents for workloads that have not opted in. Put it last. */
    public <W> Decider<W> decider(Function<W, TaskSpec> spec) {
        return Decider.named(
                "region",
                (work, offer) -> allows(spec.apply(work), offer)
                        ? Verdict.YES
                        : new Verdict.No(
                                Verdict.Reason.OPT_IN,
                                "agent %s is in the remote region '%s', which needs \"%s\": true"
                                        .formatted(
                                                offer.label(),
                                                regionOf(offer).orElseThrow(),
                                                MachineChoice.REMOTE_REGIONS)));
    }

    /** Returns a matcher with this rule and {@link TaskCandidate#deciders}. */
    public OfferMatcher<TaskCandidate> matcher(String constraintsName) {
        var deciders = new ArrayList<>(TaskCandidate.<TaskCandidate>deciders(constraintsName, Function.identity()));
        deciders.add(decider(TaskCandidate::spec));
        return new OfferMatcher<>(deciders);
    }

    private boolean allows(TaskSpec spec, AgentOffer offer) {
        return name.isEmpty()
                || spec.machines().remoteRegions()
                || regionOf(offer).equals(name);
    }
}
