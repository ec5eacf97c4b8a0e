package io.moorage.master.usage;

import java.util.Objects;

/**
 * What a set of tasks held and used during a period.
 *
 * @param allocated in resource-seconds
 * @param measured the part of {@code allocated} for which a measurement existed
 * @param used the resource-seconds used during that part
 * @param peak the highest measurement of one task
 * @param request the size of the newest task
 * @param revocable the part of {@code allocated} that was lent to revocable work
 */
public record Usage(
        Quantities allocated,
        Quantities measured,
        Quantities used,
        double taskSeconds,
        double measuredSeconds,
        Quantities peak,
        Quantities request,
        Quantities revocable) {
    public static final Usage NONE =
            new Usage(Quantities.NONE, Quantities.NONE, Quantities.NONE, 0, 0, Quantities.NONE, Quantities.NONE);

    public Usage {
        // Release 0.2 did not store it.
        revocable = Objects.requireNonNullElse(revocable, Quantities.NONE);
    }

    /** Creates the usage of regular tasks. */
    public Usage(
            Quantities allocated,
            Quantities measured,
            Quantities used,
            double taskSeconds,
            double measuredSeconds,
            Quantities peak,
            Quantities request) {
        this(allocated, measured, used, taskSeconds, measuredSeconds, peak, request, Quantities.NONE);
    }

    /** Returns the part of {@link #allocated} that counted against the capacity of agents. */
    public Quantities regular() {
        return allocated.minusUpTo(revocable);
    }

    /** Returns the sum, with the request of the argument. */
    public Usage plus(Usage later) {
        return new Usage(
                allocated.plus(later.allocated),
                measured.plus(later.measured),
                used.plus(later.used),
                taskSeconds + later.taskSeconds,
                measuredSeconds + later.measuredSeconds,
                peak.max(later.peak),
                later.request,
                revocable.plus(later.revocable));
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
