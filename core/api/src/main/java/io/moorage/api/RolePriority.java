package io.moorage.api;

/**
 * How much the tasks of a role, and of all roles below it that have none of their own, count against those of others when there is not
 * enough for all.
 *
 * @param value a role that is starved may have tasks of a lower one ended
 * @param preemptible whether tasks of the role may be ended for roles of a higher one
 */
public record RolePriority(int value, boolean preemptible) {
    public static final int MIN = -1_000;
    public static final int MAX = 1_000;

    /** Of a role of which, and above which, nobody said anything. */
    public static final RolePriority DEFAULT = new RolePriority(0, false);

    /** A task that has this label with the value {@code true} is preemptible whatever is said of its role. */
    public static final String PREEMPTIBLE_LABEL = "preemptible";

    public RolePriority {
        if (value < MIN || value > MAX) {
            throw new IllegalArgumentException(
                    "The priority must be between %d and %d; got %d.".formatted(MIN, MAX, value));
        }
    }

    /** As people read it: {@code 10}, or {@code 10, preemptible}. */
    @Override
    public String toString() {
        return preemptible ? value + ", preemptible" : Integer.toString(value);
    }
}
