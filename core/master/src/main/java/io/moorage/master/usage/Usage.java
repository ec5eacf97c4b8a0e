package io.moorage.master.usage;

/**
 * What a set of tasks held and used during a period.
 *
 * @param allocated in resource-seconds
 * @param measured the part of {@code allocated} for which a measurement existed
 * @param used the resource-seconds used during that part
 * @param peak the highest measurement of one task
 * @param request the size of the newest task
 */
public record Usage(
        Quantities allocated,
        Quantities measured,
        Quantities used,
        double taskSeconds,
        double measuredSeconds,
        Quantities peak,
        Quantities request) {
    public static final Usage NONE =
            new Usage(Quantities.NONE, Quantities.NONE, Quantities.NONE, 0, 0, Quantities.NONE, Quantities.NONE);

    /** Returns the sum, with the request of the argument. */
    public Usage plus(Usage later) {
        return new Usage(
                allocated.plus(later.allocated),
                measured.plus(later.measured),
                used.plus(later.used),
                taskSeconds + later.taskSeconds,
                measuredSeconds + later.measuredSeconds,
                peak.max(later.peak),
                later.request);
    }

    /** Returns whether tasks ran but none was measured, so that {@link #used} means unknown instead of zero. */
    public boolean unmeasured() {
        return measuredSeconds == 0 && taskSeconds > 0;
    }

    /** Returns the fraction of the tasks' run time that was measured. */
    public double coverage() {
        return taskSeconds == 0 ? 1 : Math.min(1, measuredSeconds / taskSeconds);
    }
}
