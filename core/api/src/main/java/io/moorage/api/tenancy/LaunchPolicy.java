package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.TokenScope;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The operator's launch rules for all roles.
 *
 * @param roles each entry also covers the descendants that have no entry of their own
 * @param fallback the rules of all other roles; if empty, only confined callers are restricted there
 * @param enforceStored whether workloads that predate this policy lose their exemption
 * @param idPrefixes the reserved names
 * @param notifyUrls the {@link UrlPattern}s that a role and its descendants may notify, or all roles under {@code *}
 * @param serviceProtection present if only those who may see a tenant's service can connect to it
 * @param imageUsers the roles that may run as their image's user, with their descendants, or {@code *} for all
 */
@Experimental
public record LaunchPolicy(
        Map<Role, LaunchRules> roles,
        Optional<LaunchRules> fallback,
        boolean enforceStored,

        List<IdPrefix> idPrefixes,

        Map<Role, List<String>> notifyUrls,
        Optional<ServiceProtection> serviceProtection,
        List<Role> imageUsers) {

    public static final LaunchPolicy NONE = new LaunchPolicy(Map.of(), Optional.empty(), false);

    public LaunchPolicy {
        roles = Map.copyOf(roles);
        idPrefixes = idPrefixes == null ? List.of() : List.copyOf(idPrefixes);
        notifyUrls = notifyUrls == null ? Map.of() : Map.copyOf(notifyUrls);
        serviceProtection = serviceProtection == null ? Optional.empty() : serviceProtection;
        imageUsers = imageUsers == null ? List.of() : List.copyOf(imageUsers);
    }

    /** Creates a policy that reserves no names. */
    public LaunchPolicy(Map<Role, LaunchRules> roles, Optional<LaunchRules> fallback, boolean enforceStored) {
        this(roles, fallback, enforceStored, List.of(), Map.of(), Optional.empty(), List.of());
    }

    /** Returns an error message if a workload in the role may not have the ID. */
    public Optional<String> idViolation(Role role, String id) {
        return idPrefixes.stream()
                .filter(prefix -> prefix.covers(id)
                        && !role.within(prefix.role())
                        && !Environment.baseOf(role).equals(prefix.role()))
                .findFirst()
                .map(prefix ->
                        "Launch policy rule 'id_prefixes' reserves the name '%s' for another role than '%s', and it covers the ID '%s'%s. Choose another ID or role."
                                .formatted(
                                        prefix.path(),
                                        role.value(),
                                        id,
                                        id.startsWith("/") && !(id + "/").startsWith(prefix.path() + "/")
                                                ? " by its DNS name"
                                                : ""));
    }

    /** Returns the destinations that the role's workloads may notify. */
    public List<UrlPattern> notifyGrants(Role role) {
        return notifyUrls.entrySet().stream()
                .filter(entry -> entry.getKey().equals(Role.DEFAULT) || role.within(entry.getKey()))
                .flatMap(entry -> entry.getValue().stream())
                .flatMap(text -> UrlPattern.parse(text).stream())
                .toList();
    }

    /**
     * Returns an error message unless the role may notify the URL. The message omits the path, which may hold a token.
     *
     * @param url empty if it is a secret, for which any grant is enough until the delivery
     */
    public Optional<String> notifyViolation(Role role, Optional<URI> url) {
        if (notifyGrants(role).stream().anyMatch(grant -> url.map(grant::allows).orElse(true))) {
            return Optional.empty();
        }
        return Optional.of(
                "Launch policy rule 'notify' of role '%s' does not allow %s. Remove the setting, or ask an operator to grant it."
                        .formatted(
                                role.value(),
                                url.map(known -> "this URL at %s://%s"
                                                .formatted(known.getScheme(), known.getRawAuthority()))
                                        .orElse("any URL")));
    }

    /** Returns whether the tokens of a role's tasks cover all roles. */
    public boolean grantsAllRoles(Role role, TokenScope scope) {
        return serviceProtection
                .filter(granted -> switch (scope) {
                    case INGRESS -> granted.isIngress(role);
                    case MONITORING -> granted.isMonitoring(role);
                    case READ, WRITE, ENGINE -> false;
                })
                .isPresent();
    }

    /** Returns whether the role's containers may run as their image's user. */
    public boolean allowsImageUsers(Role role) {
        return ServiceProtection.covers(role)
                && imageUsers.stream().anyMatch(listed -> listed.equals(Role.DEFAULT) || role.within(listed));
    }

    /** Returns a value that is the same on every master and changes with the rules. */
    public String fingerprint() {
        var entries = new TreeMap<String, String>();
        roles.forEach((role, rules) -> entries.put(role.value(), rules.canonical()));
        return HostAccess.digest(entries + " "
                + fallback.map(LaunchRules::canonical).orElse("") + (imageUsers.isEmpty() ? "" : " " + imageUsers));
    }
}
