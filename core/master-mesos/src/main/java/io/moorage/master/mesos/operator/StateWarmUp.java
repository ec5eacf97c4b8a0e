package io.moorage.master.mesos.operator;

/**
 * Decides when a standby renders its copy, so that the code is compiled before this master leads. The first large
 * {@code /state} of a process otherwise takes several times as long as later ones. One thread only.
 */
final class StateWarmUp {
    static final long INTERVAL_MILLIS = 5_000;

    /** A smaller state is rendered quickly enough by code that is not compiled. */
    static final int TASKS_MIN = 5_000;

    /** The warm-up ends once it has rendered this many tasks in all. */
    static final int TASKS_TOTAL = 200_000;

    private long rendered;

    /** Returns whether to render a copy with that many tasks, and counts it if so. */
    boolean wants(long tasks) {
        boolean useful = tasks >= TASKS_MIN && rendered < TASKS_TOTAL;
        rendered += useful ? tasks : 0;
        return useful;
    }
}
