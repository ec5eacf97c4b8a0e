package io.moorage.engine.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferTerms.Revocable;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.LiveChange.RevocableKept.KeptAgent;
import io.moorage.engine.state.LiveAgent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The claimants that want free or reclaimed resources as revocable ones, and what each holds of them. These holdings
 * have their own tree of shares, so that they never change the order or the quota of regular offers.
 */
final class RevocableLedger {
    private final Dimensions dimensions;
    private final Claimants claimants;
    private final ShareTree shares;
    private final Map<Integer, Integer> leaves = new HashMap<>();
    private final SortedMap<Integer, Revocable> wanted = new TreeMap<>();

    /** Agents that are configured with revocable resources, which the regular allocator offers. */
    private final Set<AgentId> configured = new HashSet<>();

    private Map<AgentId, KeptAgent> kept = Map.of();
    private boolean limitsUnchecked;

    RevocableLedger(Dimensions dimensions, Claimants claimants) {
        this.dimensions = dimensions;
        this.claimants = claimants;
        shares = new ShareTree(dimensions);
    }

    /** Returns what a framework asks for in a role. Slices and shared offers have only regular resources. */
    static Optional<Revocable> wantedBy(FrameworkInfo framework, Role role) {
        var terms = framework.offerTerms(role);
        if (!framework.roles().contains(role) || terms.slice().isPresent() || terms.optimistic()) {
            return Optional.empty();
        }
        boolean capable = framework.capabilities().contains(FrameworkCapability.REVOCABLE_RESOURCES);
        if (terms.takesIdle()) {
            return Optional.of(Revocable.IDLE);
        }
        return terms.revocable().or(() -> capable ? Optional.of(Revocable.RECLAIMED) : Optional.empty());
    }

    void want(int claimant, Optional<Revocable> kind) {
        limitsUnchecked |= kind.isPresent();
        kind.ifPresentOrElse(known -> wanted.put(claimant, known), () -> wanted.remove(claimant));
        if (kind.isPresent() || leaves.containsKey(claimant)) {
            shares.want(leaf(claimant), kind.isPresent());
        }
    }

    void forget(int claimant) {
        want(claimant, Optional.empty());
        var leaf = leaves.remove(claimant);
        if (leaf != null) {
            shares.removeClaimant(leaf);
        }
    }

    int leaf(int claimant) {
        return leaves.computeIfAbsent(claimant, number -> {
            var known = claimants.claimant(number);
            return shares.addClaimant(
                    number, known.role().value(), known.frameworkId().value());
        });
    }

    /** Notes an agent's configuration. It outlasts the agent's removal, because its offers may end later. */
    void registered(LiveAgent agent) {
        if (agent.info().resources().anyRevocable()) {
            configured.add(agent.id());
        } else {
            configured.remove(agent.id());
        }
    }

    /** Returns the part of some resources of an agent that the regular accounts track. */
    Resources regular(AgentId agentId, Resources some) {
        return isLent(agentId, some) ? some.nonRevocable() : some;
    }

    /** Returns the part of some resources of an agent that this ledger tracks. */
    Resources lent(AgentId agentId, Resources some) {
        return isLent(agentId, some) ? some.revocable() : Resources.NONE;
    }

    private boolean isLent(AgentId agentId, Resources some) {
        return some.anyRevocable() && !configured.contains(agentId);
    }

    /** Adds the lent part of some resources to a claimant's holdings, or removes it if the sign is negative. */
    void hold(int claimant, AgentId agentId, Resources some, int sign) {
        if (isLent(agentId, some)) {
            var amounts = new long[dimensions.count()];
            dimensions.add(some.revocable(), sign, amounts, 0);
            shares.charge(leaf(claimant), amounts, 0, 0);
        }
    }

    long[] held(int claimant) {
        var leaf = leaves.get(claimant);
        return leaf == null ? new long[dimensions.count()] : shares.held(leaf);
    }

    /** Returns what each claimant asks for, by claimant number. */
    SortedMap<Integer, Revocable> wanted() {
        return wanted;
    }

    /** Returns whether the claimant takes free resources too, which count towards its role's limit. */
    boolean takesIdle(int claimant) {
        return wanted.get(claimant) == Revocable.IDLE;
    }

    /** Replaces the agents that are kept for a claimant, and returns the entries that were added or removed. */
    List<KeptAgent> keep(List<KeptAgent> agents) {
        var before = kept;
        kept = new LinkedHashMap<>();
        agents.forEach(agent -> kept.put(agent.agentId(), agent));
        return Stream.concat(before.values().stream(), agents.stream())
                .filter(agent -> !Objects.equals(before.get(agent.agentId()), kept.get(agent.agentId())))
                .toList();
    }

    /** Returns the role for which room is being made on the agent, if the claimant therefore gets no revocable resources there. */
    Optional<Role> keptFrom(AgentId agentId, int claimant) {
        var agent = kept.get(agentId);
        return agent == null || (agent.open() && agent.claimant().equals(claimants.claimant(claimant)))
                ? Optional.empty()
                : Optional.of(agent.claimant().role());
    }

    /** Notes a launch or a new quota, after which a role may exceed its limit. */
    void checkLimits() {
        limitsUnchecked = true;
    }

    boolean takeLimitsUnchecked() {
        boolean taken = limitsUnchecked;
        limitsUnchecked = false;
        return taken;
    }

    ShareTree shares() {
        return shares;
    }
}
