package io.moorage.agent.runtime;

import io.moorage.api.containerizer.ContainerConfig;

/** A task's choice of the processes that get SIGTERM. It lets a wrapper drain a program that would exit at the signal. */
public final class SigtermScope {
    public static final String VARIABLE = "MOORAGE_SIGTERM";
    public static final String SESSION = "session";

    private SigtermScope() {}

    /** Returns whether processes outside the session of the first process are spared. */
    public static boolean sessionOnly(ContainerConfig config) {
        return SESSION.equals(config.task().command().environment().get(VARIABLE));
    }
}
