package io.moorage.master.stores;

import io.moorage.api.Role;
import io.moorage.api.tenancy.Environment;
import java.util.Optional;

/**
 * The right to read, or else to write, the objects of one role in one area.
 *
 * @param tenant the role whose child roles share the quota; absent if the role has its own
 */
public record Grant(String area, Role role, Optional<Role> tenant, boolean write) {
    public static Grant toRead(String area, Role role) {
        return new Grant(area, role, Optional.empty(), false);
    }

    /** Returns whether another role's objects count against the same quota. Environments use that of the role above them. */
    public boolean sharesQuotaWith(Role other) {
        var base = Environment.baseOf(other);
        return tenant.map(Environment::baseOf).map(base::within).orElse(base.equals(Environment.baseOf(role)));
    }
}
