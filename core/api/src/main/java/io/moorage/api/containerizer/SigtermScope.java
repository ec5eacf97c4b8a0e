package io.moorage.api.containerizer;

import io.moorage.api.Experimental;
import java.time.Duration;

/** A task's choice of the processes that get SIGTERM. It lets a wrapper drain a program that would exit at the signal. */
@Experimental
public final class SigtermScope {
    public static final String VARIABLE = "MOORAGE_SIGTERM";
    public static final String SESSION = "session";

    /** How long before SIGKILL such a task gets SIGUSR2, so that the wrapper can still stop the program cleanly. */
    public static final Duration WARNING = Duration.ofSeconds(2);

    /** The variable that, if it is {@code true}, ends a kill's grace period when the first process exits. */
    public static final String KILL_LEFTOVERS = "MOORAGE_KILL_LEFTOVERS";

    /**
     * The variable that shortens the grace period, to this many seconds, when an agent stops with all its tasks. A task needs it
     * if it can use its full grace period only while other tasks run.
     */
    public static final String SHUTDOWN_SECONDS = "MOORAGE_SHUTDOWN_SECONDS";

    private SigtermScope() {}

    /** Returns whether processes outside the session of the first process are spared. */
    public static boolean sessionOnly(ContainerConfig config) {
        return SESSION.equals(config.task().command().environment().get(VARIABLE));
    }
}
