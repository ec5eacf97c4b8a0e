package io.moorage.cron.model;

/** How much of anything one job definition may hold. See also {@code SpecLimits}. */
public final class JobLimits {
    public static final int RETRIES_MAX = 1000;
    public static final int SECONDS_MAX = 10 * 365 * 24 * 3600;
    public static final int COMMAND_LENGTH_MAX = 64 * 1024;
    public static final int TEXT_LENGTH_MAX = 32 * 1024;
    public static final int NAME_LENGTH_MAX = 256;
    public static final int ARGUMENTS_MAX = 1024;
    public static final int PARENTS_MAX = 128;
    /** Of the whole definition as JSON, so that a stored record stays well below its own bound. */
    public static final int DEFINITION_CHARS_MAX = 256 * 1024;

    private JobLimits() {}
}
