package io.moorage.api.allocation;

import io.moorage.api.Experimental;
import io.moorage.api.Quota;
import io.moorage.api.Role;
import io.moorage.api.Stable;
import io.moorage.api.Value.Scalar;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings and quota consumption of a role that operators have configured.
 *
 * @param weight the role's share relative to a sibling with weight 1
 * @param quota the quota of the role and its descendants combined
 * @param consumed the resources held or reserved within the role that count against the quota, by name; empty if there
 *     is no quota
 */
@Stable
public record RoleStanding(
        Role role, double weight, @Experimental Quota quota, SortedMap<String, Scalar> consumed) {
    public RoleStanding {
        consumed = Collections.unmodifiableSortedMap(new TreeMap<>(consumed));
    }
}
