package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The operator's launch rules for all roles.
 *
 * @param roles each entry also covers the descendants that have no entry of their own
 * @param fallback the rules of all other roles; if empty, only confined callers are restricted there
 * @param enforceStored whether workloads that predate this policy lose their exemption
 */
@Experimental(since = "0.2")
public record LaunchPolicy(Map<Role, LaunchRules> roles, Optional<LaunchRules> fallback, boolean enforceStored) {
    public static final LaunchPolicy NONE = new LaunchPolicy(Map.of(), Optional.empty(), false);

    public LaunchPolicy {
        roles = Map.copyOf(roles);
    }

    /** Returns a value that is the same on every master and changes with the rules. */
    public String fingerprint() {
        var entries = new TreeMap<String, String>();
        roles.forEach((role, rules) -> entries.put(role.value(), rules.canonical()));
        return HostAccess.digest(
                entries + " " + fallback.map(LaunchRules::canonical).orElse(""));
    }
}
