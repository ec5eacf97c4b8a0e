package io.moorage.engine.state;

import io.moorage.api.Quota;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import java.util.Optional;

/**
 * What operators decided of a role.
 *
 * @param weight its part beside its siblings is this many times that of one with the weight 1
 * @param quota of the role and all roles below it
 * @param priority of the role and of all roles below it that have none of their own; absent: that of the role above it
 */
public record DecidedRole(Role role, double weight, Quota quota, Optional<RolePriority> priority) {
    public static final double WEIGHT = 1;

    /** Beyond these shares would be told apart by rounding alone. */
    private static final double WEIGHT_MIN = 1e-6;

    private static final double WEIGHT_MAX = 1e6;

    /** What is wrong with a weight for a role, if it cannot have it. */
    public static Optional<String> wrongWeight(Role role, double weight) {
        return weight >= WEIGHT_MIN && weight <= WEIGHT_MAX
                ? Optional.empty()
                : Optional.of("Cannot set the weight of role '%s' to %s: the weight must be between %s and %s."
                        .formatted(role.value(), weight, WEIGHT_MIN, WEIGHT_MAX));
    }

    /** What a role is of which nobody said anything. */
    static DecidedRole undecided(Role role) {
        return new DecidedRole(role, WEIGHT, Quota.NONE, Optional.empty());
    }

    DecidedRole with(Quota changed) {
        return new DecidedRole(role, weight, changed, priority);
    }

    DecidedRole with(double changed) {
        return new DecidedRole(role, changed, quota, priority);
    }

    DecidedRole with(Optional<RolePriority> changed) {
        return new DecidedRole(role, weight, quota, changed);
    }
}
