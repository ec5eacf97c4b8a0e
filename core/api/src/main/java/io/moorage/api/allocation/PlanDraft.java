package io.moorage.api.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A builder of valid allocation plans. It tracks the remaining agent resources and quota after each grant and rejects
 * grants that violate a rule, so an allocator only has to choose the order. Not thread-safe.
 */
@Stable
public final class PlanDraft {
    /** The maximum number of violations that {@link #mistakes} returns. */
    public static final int MISTAKES_MAX = 100;

    private final AllocationSnapshot snapshot;
    private final QuotaRoom quotas;
    private final Map<AgentId, Resources> left = new HashMap<>();
    private final int[] offers;
    private final Map<FrameworkId, Integer> offersOfFramework = new HashMap<>();
    private final List<Grant> plan = new ArrayList<>();

    public PlanDraft(AllocationSnapshot snapshot) {
        this.snapshot = snapshot;
        quotas = new QuotaRoom(snapshot);
        offers = new int
                [snapshot.claimants().stream().mapToInt(Claimant::number).max().orElse(-1) + 1];
        snapshot.claimants().forEach(claimant -> count(claimant, claimant.offersHeld()));
    }

    private void count(Claimant claimant, int more) {
        offers[claimant.number()] += more;
        if (snapshot.frameworkOffersMax() < Integer.MAX_VALUE) {
            offersOfFramework.merge(claimant.frameworkId(), more, Integer::sum);
        }
    }

    /**
     * Validates a plan against its snapshot and returns up to {@link #MISTAKES_MAX} violations in row order. Invalid
     * rows do not affect later rows.
     */
    @Experimental
    public static List<PlanMistake> mistakes(AllocationSnapshot snapshot, List<Grant> plan) {
        record Name(FrameworkId frameworkId, Role role) {}
        var agents = new HashMap<AgentId, OfferableAgent>();
        snapshot.agents().forEach(agent -> agents.put(agent.id(), agent));
        var claimants = new HashMap<Name, Claimant>();
        snapshot.claimants()
                .forEach(claimant -> claimants.put(new Name(claimant.frameworkId(), claimant.role()), claimant));
        var draft = new PlanDraft(snapshot);
        var mistakes = new ArrayList<PlanMistake>();
        for (int row = 0; row < plan.size() && mistakes.size() < MISTAKES_MAX; row++) {
            var grant = plan.get(row);
            var agent = agents.get(grant.agentId());
            var claimant = claimants.get(new Name(grant.frameworkId(), grant.role()));
            var fault = agent == null
                    ? Optional.of(PlanFault.UNKNOWN_AGENT)
                    : claimant == null
                            ? Optional.of(PlanFault.UNKNOWN_CLAIMANT)
                            : draft.grant(agent, claimant, grant.part());
            if (fault.isPresent()) {
                mistakes.add(new PlanMistake(row, grant, fault.get()));
            }
        }
        return mistakes;
    }

    /** Returns the agent's free resources that this plan has not granted. */
    public Resources left(OfferableAgent agent) {
        return Objects.requireNonNullElse(left.get(agent.id()), agent.free());
    }

    /** Returns whether the claimant is entitled to an unmet quota guarantee of its role or an ancestor. */
    public boolean isOwed(Claimant claimant) {
        return quotas.isOwed(claimant.role());
    }

    /** Returns the number of the claimant's outstanding offers, including the grants in this plan. */
    public int offers(Claimant claimant) {
        return offers[claimant.number()];
    }

    /** Returns whether the claimant has reached its limit of outstanding offers. */
    public boolean isFull(Claimant claimant) {
        return claimant.slice().isPresent()
                        && offers[claimant.number()] >= claimant.slice().get().count()
                || offersOfFramework.getOrDefault(claimant.frameworkId(), 0) >= snapshot.frameworkOffersMax();
    }

    /**
     * Returns the largest offer that the claimant can now receive from the agent, or {@link Resources#NONE} if a rule
     * prevents any offer.
     */
    public Resources most(OfferableAgent agent, Claimant claimant) {
        if (askedInVain(agent, claimant).isPresent()) {
            return Resources.NONE;
        }
        var own = quotas.cut(claimant.role(), claimant.usable(left(agent)));
        var part = claimant.slice()
                .map(slice -> slice.cut(own).orElse(Resources.NONE))
                .orElse(own);
        return part.isEmpty()
                        || agent.refusedBy(claimant, part)
                        || !claimant.minimum().reachedBy(part)
                ? Resources.NONE
                : part;
    }

    private Optional<PlanFault> askedInVain(OfferableAgent agent, Claimant claimant) {
        if (!claimant.wants()) {
            return Optional.of(PlanFault.NOT_WANTED);
        }
        if (agent.barred().contains(claimant)) {
            return Optional.of(PlanFault.BARRED);
        }
        return isFull(claimant) ? Optional.of(PlanFault.ENOUGH_OFFERS) : Optional.empty();
    }

    /** Returns the rule that granting the resources would violate, or empty if the grant is valid. */
    @Experimental
    public Optional<PlanFault> fault(OfferableAgent agent, Claimant claimant, Resources part) {
        var vain = askedInVain(agent, claimant);
        if (vain.isPresent()) {
            return vain;
        }
        var free = left(agent);
        if (part.isEmpty() || !free.contains(part)) {
            return Optional.of(PlanFault.NOT_FREE);
        }
        if (!free.allocatableTo(claimant.role()).contains(part)) {
            return Optional.of(PlanFault.OTHERS_RESERVATION);
        }
        if (!part.knownTo(claimant.capabilities()).equals(part)) {
            return Optional.of(PlanFault.UNKNOWN_KIND);
        }
        if (!quotas.allows(claimant.role(), part)) {
            return Optional.of(PlanFault.OVER_QUOTA);
        }
        if (claimant.slice().isPresent() && !claimant.slice().get().cut(part).equals(Optional.of(part))) {
            return Optional.of(PlanFault.OTHER_SIZE);
        }
        if (agent.refusedBy(claimant, part)) {
            return Optional.of(PlanFault.REFUSED);
        }
        return claimant.minimum().reachedBy(part) ? Optional.empty() : Optional.of(PlanFault.BELOW_MINIMUM);
    }

    /** Grants the result of {@link #most}. Returns false if there is nothing to grant. */
    public boolean grant(OfferableAgent agent, Claimant claimant) {
        var part = most(agent, claimant);
        if (part.isEmpty()) {
            return false;
        }
        add(agent, claimant, part);
        return true;
    }

    /** Grants the resources and returns empty, or grants nothing and returns the violated rule. */
    @Experimental
    public Optional<PlanFault> grant(OfferableAgent agent, Claimant claimant, Resources part) {
        var fault = fault(agent, claimant, part);
        if (fault.isEmpty()) {
            add(agent, claimant, part);
        }
        return fault;
    }

    private void add(OfferableAgent agent, Claimant claimant, Resources part) {
        left.put(agent.id(), left(agent).offerableBeside(part));
        quotas.take(claimant.role(), part);
        count(claimant, 1);
        plan.add(new Grant(agent.id(), claimant.frameworkId(), claimant.role(), part));
    }

    /** Returns the grants made so far. */
    public List<Grant> plan() {
        return List.copyOf(plan);
    }
}
