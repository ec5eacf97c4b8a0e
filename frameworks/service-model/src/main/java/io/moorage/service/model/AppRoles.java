package io.moorage.service.model;

import io.moorage.api.Role;
import io.moorage.workload.offer.RoleClaim;
import java.util.List;
import java.util.Optional;

/**
 * Whose share of the cluster an app lives from, in Marathon's fields.
 *
 * @param given its {@code role}, if it names one
 * @param accepted its {@code acceptedResourceRoles}: '*' for what is everybody's, its role for what is reserved; empty for both
 */
public record AppRoles(Optional<Role> given, List<String> accepted) {
    public AppRoles {
        accepted = List.copyOf(accepted);
    }

    /** The one that it names in either field. */
    public Role role() {
        return claim().role();
    }

    public RoleClaim claim() {
        return RoleClaim.accepting(given, accepted);
    }
}
