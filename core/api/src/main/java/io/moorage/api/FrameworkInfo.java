package io.moorage.api;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a framework says of itself when it subscribes.
 *
 * @param name what users see; not unique
 * @param user under which its tasks run, empty for the agent's own
 * @param roles no duplicates; empty only with MULTI_ROLE, and then it is offered nothing
 * @param failoverTimeout how long its tasks outlive its connection; zero means not at all
 * @param hostname of the scheduler, may be empty
 * @param webuiUrl of the scheduler, may be empty
 * @param offerTerms what it asks of the offers to some of its roles; a role that is not named asks nothing
 * @param principal who it is, where callers are asked who they are; access is judged by it
 * @param profile what else it says of itself
 */
public record FrameworkInfo(
        String name,
        String user,
        List<Role> roles,
        Duration failoverTimeout,
        Set<FrameworkCapability> capabilities,
        String hostname,
        String webuiUrl,
        Map<Role, OfferTerms> offerTerms,
        Optional<String> principal,
        FrameworkProfile profile) {
    public FrameworkInfo {
        roles = List.copyOf(roles);
        capabilities = Set.copyOf(capabilities);
        boolean mayHaveNone = capabilities.contains(FrameworkCapability.MULTI_ROLE);
        if (roles.isEmpty() && !mayHaveNone || Set.copyOf(roles).size() != roles.size()) {
            throw new IllegalArgumentException(
                    "Framework '%s' must have at least one role and no duplicate roles; got %s.".formatted(name, roles));
        }
        if (failoverTimeout.isNegative()) {
            throw new IllegalArgumentException(
                    "Framework '%s' has a negative failover timeout: %s.".formatted(name, failoverTimeout));
        }
        // What was written before there were principals, terms and profiles leaves them out, and a codec then gives
        // null.
        principal = principal == null ? Optional.empty() : principal;
        profile = profile == null ? FrameworkProfile.NONE : profile;
        var terms = new TreeMap<Role, OfferTerms>(Role.BY_TREE);
        terms.putAll(offerTerms == null ? Map.of() : offerTerms);
        offerTerms = Collections.unmodifiableMap(terms);
        if (!roles.containsAll(offerTerms.keySet())) {
            throw new IllegalArgumentException("Framework '%s' has offer terms for the roles %s, but subscribes only to %s."
                    .formatted(name, offerTerms.keySet(), roles));
        }
    }

    /** One that nobody asked who it is. */
    public FrameworkInfo(
            String name,
            String user,
            List<Role> roles,
            Duration failoverTimeout,
            Set<FrameworkCapability> capabilities,
            String hostname,
            String webuiUrl,
            Map<Role, OfferTerms> offerTerms) {
        this(
                name,
                user,
                roles,
                failoverTimeout,
                capabilities,
                hostname,
                webuiUrl,
                offerTerms,
                Optional.empty(),
                FrameworkProfile.NONE);
    }

    /** One that asks nothing of its offers. */
    public FrameworkInfo(
            String name,
            String user,
            List<Role> roles,
            Duration failoverTimeout,
            Set<FrameworkCapability> capabilities,
            String hostname,
            String webuiUrl) {
        this(name, user, roles, failoverTimeout, capabilities, hostname, webuiUrl, Map.of());
    }

    /** What it asks of offers to that role. */
    public OfferTerms offerTerms(Role role) {
        return offerTerms.getOrDefault(role, OfferTerms.NONE);
    }

    /** The same framework with other terms. */
    public FrameworkInfo with(Map<Role, OfferTerms> others) {
        return new FrameworkInfo(
                name, user, roles, failoverTimeout, capabilities, hostname, webuiUrl, others, principal, profile);
    }

    /** The same framework in other roles; it asks nothing any more of offers to those that it left. */
    public FrameworkInfo in(List<Role> others) {
        var kept = new HashMap<>(offerTerms);
        kept.keySet().retainAll(others);
        return new FrameworkInfo(
                name, user, others, failoverTimeout, capabilities, hostname, webuiUrl, kept, principal, profile);
    }

    /** The same framework, now that it is known who it is. */
    public FrameworkInfo ofPrincipal(Optional<String> who) {
        return new FrameworkInfo(
                name, user, roles, failoverTimeout, capabilities, hostname, webuiUrl, offerTerms, who, profile);
    }

    /** The same framework with another profile. */
    public FrameworkInfo with(FrameworkProfile other) {
        return new FrameworkInfo(
                name, user, roles, failoverTimeout, capabilities, hostname, webuiUrl, offerTerms, principal, other);
    }

    public boolean partitionAware() {
        return capabilities.contains(FrameworkCapability.PARTITION_AWARE);
    }
}
