package io.moorage.batch.model;

/** How much of anything one job may hold, and all of them together. See also {@code SpecLimits}. */
public final class JobLimits {
    /** So that a retry of a whole array still is one turn: see {@code OutcomeChunk}. */
    public static final int TASKS_MAX = 200_000;

    public static final int TASKS_TOTAL_MAX = 2_000_000;
    /** Each waiting job is one demand, so this matches {@code Demand.PER_FRAMEWORK_MAX}. */
    public static final int JOBS_MAX = 10_000;
    /** Of one job, whose live tasks are visited together. All jobs together may have at least as many. */
    public static final int CONCURRENCY_MAX = 5_000;

    public static final int CONCURRENCY_DEFAULT = 1_000;
    public static final int ATTEMPTS_MAX = 100;
    public static final int EXIT_CODE_MAX = 255;
    public static final int LISTED_TASKS_MAX = 10_000;

    public static final int SECONDS_MAX = 10 * 365 * 24 * 3600;
    public static final int COMMAND_LENGTH_MAX = 64 * 1024;
    public static final int NAME_LENGTH_MAX = 256;
    /** Of the whole definition as UTF-8, so that a stored record stays below its own bound. */
    public static final int DEFINITION_BYTES_MAX = 768 * 1024;

    public static final int AFTER_MAX = 100;
    public static final int PRIORITY_MAX = 1_000_000;
    public static final int PARAMETERS_MAX = 32;

    /** A slot passes an index's parameters as a part of its command. */
    public static final int REUSE_PARAMETER_CHARS_MAX = 16 * 1024;

    public static final int STEPS_MAX = 200;
    public static final int STORED_MAX = 500;

    /** Of the commands and variables of all members, because a gang is launched in one batch. */
    public static final int GANG_CHARS_MAX = 1024 * 1024;
    /** The tasks from which one task receives files. */
    public static final int INPUTS_MAX = 2_000;
    /** Of a step's active tasks together, because the master and the agents keep each task's list. */
    public static final int LIVE_INPUTS_MAX = 20_000;

    private JobLimits() {}
}
