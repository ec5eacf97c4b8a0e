package io.moorage.master.usage;

/** The running totals of one workload or agent. A sign of 1 adds and -1 removes. */
final class Account {
    private final Integral tasks = new Integral();
    private final Integral others = new Integral();
    private final Integral revocable = new Integral();
    private final Integral measured = new Integral();
    private final Integral used = new Integral();
    private Quantities peak = Quantities.NONE;
    private Quantities peakBefore = Quantities.NONE;
    private Quantities request = Quantities.NONE;

    /** Records the size of a new task, and returns an equal instance that such tasks share. */
    Quantities request(Quantities size) {
        if (!request.equals(size)) {
            request = size;
        }
        return request;
    }

    /** An executor or a volume is {@code other}: it holds resources, but has no run time. */
    void allocate(Quantities size, Quantities lent, boolean other, int sign, long now) {
        (other ? others : tasks).change(size, sign, now);
        revocable.change(lent, sign, now);
    }

    void measure(Quantities size, Quantities sample, int sign, long now) {
        measured.change(size, sign, now);
        used.change(sample, sign, now);
        peak = peak.max(sample);
    }

    boolean isEmpty() {
        return tasks.isEmpty() && others.isEmpty();
    }

    /** Returns the usage since the last call. */
    Usage take(long now) {
        var ofTasks = tasks.take(now);
        var ofMeasured = measured.take(now);
        var usage = new Usage(
                ofTasks.quantities().plus(others.take(now).quantities()),
                ofMeasured.quantities(),
                used.take(now).quantities(),
                ofTasks.seconds(),
                ofMeasured.seconds(),
                peak.equals(Quantities.NONE) ? peakBefore : peak,
                request,
                revocable.take(now).quantities());
        // A measurement can outlast an interval.
        peakBefore = used.isEmpty() ? Quantities.NONE : usage.peak();
        peak = Quantities.NONE;
        return usage;
    }
}
