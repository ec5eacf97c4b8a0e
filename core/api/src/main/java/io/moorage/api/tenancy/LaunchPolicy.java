package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.format.Compatible;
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
 * @param idPrefixes the reserved names; since 0.3
 */
@Experimental(since = "0.2")
public record LaunchPolicy(
        Map<Role, LaunchRules> roles,
        Optional<LaunchRules> fallback,
        boolean enforceStored,

        @Compatible("An older plugin host does not check IDs, which no stored state depends on.")
        List<IdPrefix> idPrefixes) {
    public static final LaunchPolicy NONE = new LaunchPolicy(Map.of(), Optional.empty(), false);

    public LaunchPolicy {
        roles = Map.copyOf(roles);
        idPrefixes = idPrefixes == null ? List.of() : List.copyOf(idPrefixes);
    }

    /** Creates a policy that reserves no names. */
    public LaunchPolicy(Map<Role, LaunchRules> roles, Optional<LaunchRules> fallback, boolean enforceStored) {
        this(roles, fallback, enforceStored, List.of());
    }

    /**
     * Returns an error message if a workload in the role may not have the ID.
     *
     * @since 0.3
     */
    public Optional<String> idViolation(Role role, String id) {
        return idPrefixes.stream()
                .filter(prefix -> !role.within(prefix.role()) && prefix.covers(id))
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

    /** Returns a value that is the same on every master and changes with the rules. */
    public String fingerprint() {
        var entries = new TreeMap<String, String>();
        roles.forEach((role, rules) -> entries.put(role.value(), rules.canonical()));
        return HostAccess.digest(
                entries + " " + fallback.map(LaunchRules::canonical).orElse(""));
    }
}
