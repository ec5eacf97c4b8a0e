package io.moorage.service.model;

/** How much of anything one app definition may hold. See also {@code SpecLimits}. */
public final class AppLimits {
    public static final int INSTANCES_MAX = 50_000;
    public static final int SECONDS_MAX = 10 * 365 * 24 * 3600;
    public static final double BACKOFF_FACTOR_MAX = 1000;
    public static final int COMMAND_LENGTH_MAX = 64 * 1024;
    public static final int ARGS_MAX = 1024;
    public static final int LABELS_MAX = 256;
    public static final int NAME_LENGTH_MAX = 256;
    public static final int VALUE_LENGTH_MAX = 32 * 1024;
    /** Of all environment together: what Linux takes with room to spare. */
    public static final int ENV_CHARS_MAX = 128 * 1024;
    /** Of the whole definition as JSON, so that a stored record stays well below its own bound. */
    public static final int DEFINITION_CHARS_MAX = 256 * 1024;

    /** That one request may define, and of groups below one. */
    public static final int APPS_TOGETHER_MAX = 1_000;

    public static final double SCALE_MAX = 1_000;
    public static final int PORTS_MAX = 100;
    public static final int ACCEPTED_ROLES_MAX = 32;
    public static final int HEALTH_CHECKS_MAX = 16;
    public static final int CONTAINERS_MAX = 32;
    public static final int DEPENDENCIES_MAX = 128;
    public static final int PORT_MAX = 65_535;

    /** The range from which service ports are assigned. */
    public static final int SERVICE_PORT_FIRST = 10_000;

    public static final int SERVICE_PORT_LAST = 20_000;

    private AppLimits() {}
}
