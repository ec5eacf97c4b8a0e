package io.moorage.api;

/** The ways in which tasks may divide the units of a resource. */
@Stable
public enum UnitPolicy {
    /** A task takes any whole units. */
    WHOLE,
    /**
     * A task takes whole units, or a fraction of one unit that it shares with other tasks. Each unit is a device.
     *
     * <p>The resource type's {@code bind} is called for each task, and its {@code environment} receives the fraction,
     * which only the plugin can enforce.
     */
    SHARED,
    /** A task takes whole units, all from the same device. */
    ONE_DEVICE
}
