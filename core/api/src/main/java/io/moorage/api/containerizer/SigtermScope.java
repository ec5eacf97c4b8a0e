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

    private SigtermScope() {}

    /** Returns whether processes outside the session of the first process are spared. */
    public static boolean sessionOnly(ContainerConfig config) {
        return SESSION.equals(config.task().command().environment().get(VARIABLE));
    }
}
