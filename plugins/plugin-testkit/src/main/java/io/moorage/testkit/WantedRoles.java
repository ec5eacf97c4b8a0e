package io.moorage.testkit;

import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.OfferTerms;
import io.moorage.api.Role;
import io.moorage.api.scheduler.ClusterAgent;
import io.moorage.engine.rule.OfferRules;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The roles of a scheduler, and in which of them it wants offers. */
final class WantedRoles {
    private final Set<Role> suppressed = new HashSet<>();
    private List<Role> roles = List.of();
    private Map<Role, OfferTerms> terms = Map.of();
    private int next;

    /** As a new incarnation of it begins: it wants all. */
    private Optional<FrameworkInfo> info = Optional.empty();

    private boolean wantsAgents;

    boolean wantsAgents() {
        return wantsAgents;
    }

    void subscribed(FrameworkInfo framework) {
        suppressed.clear();
        updated(framework);
    }

    /** A role that it left and enters again wants offers. */
    FrameworkInfo info() {
        return info.orElseThrow();
    }

    void updated(FrameworkInfo framework) {
        info = Optional.of(framework);
        roles = framework.roles();
        wantsAgents = ClusterAgent.requestedBy(framework);
        terms = framework.offerTerms();
        suppressed.retainAll(roles);
    }

    /** @param some empty means all */
    void suppress(Set<Role> some) {
        suppressed.addAll(orAll(some));
    }

    /** @param some empty means all */
    void revive(Set<Role> some) {
        suppressed.removeAll(orAll(some));
    }

    private Collection<Role> orAll(Set<Role> some) {
        return some.isEmpty() ? roles : some;
    }

    boolean wantsRevocable(Role role) {
        return terms.getOrDefault(role, OfferTerms.NONE).takesIdle();
    }

    boolean knowsRevocable(Role role) {
        return terms.getOrDefault(role, OfferTerms.NONE).revocable().isPresent()
                || info().capabilities().contains(FrameworkCapability.REVOCABLE_RESOURCES);
    }

    /** Returns whether the framework is in the role, and the agent passes its offer constraints there. */
    boolean accepts(Role role, SimAgent agent) {
        var constraints = terms.getOrDefault(role, OfferTerms.NONE).constraints();
        return roles.contains(role)
                && (constraints.isEmpty() || OfferRules.matcher(constraints).test(agent.info()));
    }

    boolean none() {
        return suppressed.containsAll(roles);
    }

    /** Those that want offers take turns; there must be one. */
    Role next() {
        var wanted = roles.stream().filter(role -> !suppressed.contains(role)).toList();
        return wanted.get(next++ % wanted.size());
    }
}
