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
 * The description that a framework sends when it subscribes.
 *
 * @param name the display name, which need not be unique
 * @param user the user that tasks run as, or empty for the agent's user
 * @param roles the roles, without duplicates; may be empty only with MULTI_ROLE, in which case the framework receives
 *     no offers
 * @param failoverTimeout how long tasks keep running after the framework disconnects; zero kills them immediately
 * @param hostname the scheduler's hostname; may be empty, which for a plugin means the leading master's
 * @param webuiUrl the URL of the scheduler's web UI; may be empty, which for a plugin means the leading master's
 * @param offerTerms the offer requirements per role; an omitted role has none
 * @param principal the authenticated identity used for authorization, if authentication is enabled
 * @param profile additional descriptive information
 */
@Stable
public record FrameworkInfo(
        String name,
        String user,
        List<Role> roles,
        Duration failoverTimeout,
        Set<FrameworkCapability> capabilities,
        String hostname,
        String webuiUrl,
        @Experimental Map<Role, OfferTerms> offerTerms,
        Optional<String> principal,
        @Experimental FrameworkProfile profile) {
    public FrameworkInfo {
        roles = List.copyOf(roles);
        capabilities = Set.copyOf(capabilities);
        boolean mayHaveNone = capabilities.contains(FrameworkCapability.MULTI_ROLE);
        if (roles.isEmpty() && !mayHaveNone || Set.copyOf(roles).size() != roles.size()) {
            throw new IllegalArgumentException(
                    "Framework '%s' must have at least one role and no duplicate roles; got %s."
                            .formatted(name, roles));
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
            throw new IllegalArgumentException(
                    "Framework '%s' has offer terms for the roles %s, but subscribes only to %s."
                            .formatted(name, offerTerms.keySet(), roles));
        }
    }

    /** Creates a description with no offer terms, no principal and the default profile. */
    public FrameworkInfo(
            String name,
            String user,
            List<Role> roles,
            Duration failoverTimeout,
            Set<FrameworkCapability> capabilities,
            String hostname,
            String webuiUrl) {
        this(
                name,
                user,
                roles,
                failoverTimeout,
                capabilities,
                hostname,
                webuiUrl,
                Map.of(),
                Optional.empty(),
                FrameworkProfile.NONE);
    }

    /** Returns the offer terms of the role, or {@link OfferTerms#NONE} if it has none. */
    @Experimental
    public OfferTerms offerTerms(Role role) {
        return offerTerms.getOrDefault(role, OfferTerms.NONE);
    }

    /** Returns a copy with the given offer terms. */
    @Experimental
    public FrameworkInfo with(Map<Role, OfferTerms> others) {
        return new FrameworkInfo(
                name, user, roles, failoverTimeout, capabilities, hostname, webuiUrl, others, principal, profile);
    }

    /** Returns a copy with the given roles, dropping the offer terms of removed roles. */
    public FrameworkInfo in(List<Role> others) {
        var kept = new HashMap<>(offerTerms);
        kept.keySet().retainAll(others);
        return new FrameworkInfo(
                name, user, others, failoverTimeout, capabilities, hostname, webuiUrl, kept, principal, profile);
    }

    /** Returns a copy with the given principal. */
    public FrameworkInfo ofPrincipal(Optional<String> who) {
        return new FrameworkInfo(
                name, user, roles, failoverTimeout, capabilities, hostname, webuiUrl, offerTerms, who, profile);
    }

    /** Returns a copy with the given profile. */
    @Experimental
    public FrameworkInfo with(FrameworkProfile other) {
        return new FrameworkInfo(
                name, user, roles, failoverTimeout, capabilities, hostname, webuiUrl, offerTerms, principal, other);
    }

    /** Returns a copy that has the given hostname and URL in place of empty ones. */
    public FrameworkInfo withDefaultAddress(String defaultHostname, String defaultWebuiUrl) {
        return new FrameworkInfo(
                name,
                user,
                roles,
                failoverTimeout,
                capabilities,
                hostname.isEmpty() ? defaultHostname : hostname,
                webuiUrl.isEmpty() ? defaultWebuiUrl : webuiUrl,
                offerTerms,
                principal,
                profile);
    }

    public boolean partitionAware() {
        return capabilities.contains(FrameworkCapability.PARTITION_AWARE);
    }
}
