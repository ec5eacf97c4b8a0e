package io.moorage.api;

/**
 * The priority of a role's tasks when resources are scarce. Descendant roles inherit it unless they have their own.
 *
 * @param value the priority; a starved role may preempt tasks of lower priority
 * @param preemptible whether the role's tasks may be killed in favor of a higher-priority role
 */
@Experimental
public record RolePriority(int value, boolean preemptible) {
    public static final int MIN = -1_000;
    public static final int MAX = 1_000;

    /** The priority used when neither a role nor any ancestor has one configured. */
    public static final RolePriority DEFAULT = new RolePriority(0, false);

    /** The label that, when set to {@code true}, makes a task preemptible regardless of its role. */
    public static final String PREEMPTIBLE_LABEL = "preemptible";

    public RolePriority {
        if (value < MIN || value > MAX) {
            throw new IllegalArgumentException(
                    "The priority must be between %d and %d; got %d.".formatted(MIN, MAX, value));
        }
    }

    /** Returns a readable form, such as {@code 10} or {@code 10, preemptible}. */
    @Override
    public String toString() {
        return preemptible ? value + ", preemptible" : Integer.toString(value);
    }
}
