package io.moorage.protocol;

/** The request that would have been enough for a measured peak. Usage reports suggest it, and a rehearsal tries it. */
public final class RightSize {
    private static final double MEASURED_SECONDS_MIN = 60;
    private static final double COVERAGE_MIN = 0.5;
    private static final double HEADROOM = 1.25;
    private static final double REDUCTION_MIN = 0.25;
    private static final double CPUS_STEP = 0.05;
    private static final double MEM_STEP = 32;

    private RightSize() {}

    /** Returns whether enough was measured. The coverage is the measured part of the tasks' time. */
    public static boolean isKnown(double measuredSeconds, double coverage) {
        return measuredSeconds >= MEASURED_SECONDS_MIN && coverage >= COVERAGE_MIN;
    }

    public static double cpus(double request, double peak) {
        return suggest(request, peak, CPUS_STEP);
    }

    /** All amounts are in MiB. */
    public static double mem(double request, double peak) {
        return suggest(request, peak, MEM_STEP);
    }

    private static double suggest(double request, double peak, double step) {
        double enough = Math.max(1, Math.ceil(peak * HEADROOM / step)) * step;
        return enough <= request * (1 - REDUCTION_MIN) ? enough : request;
    }
}
