package io.moorage.agent.runtime;

import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.containerizer.ContainerEvent;

/** Decides the race between a kill and the start of a container's command. Thread-safe. */
public final class StartGate {
    private static final int SIGKILL = 9;
    private static final int SIGTERM = 15;

    private int signal;
    private boolean passed;

    /** Records SIGTERM or SIGKILL, and returns whether the command is now certain never to start. */
    public synchronized boolean kill(int received) {
        if (received == SIGTERM || received == SIGKILL) {
            signal = received;
        }
        return isCancelled();
    }

    /** Returns whether the command may start. Call it right before each attempt. */
    public synchronized boolean pass() {
        passed |= signal == 0;
        return signal == 0;
    }

    /** Returns whether a kill came before the first attempt. */
    public synchronized boolean isCancelled() {
        return signal != 0 && !passed;
    }

    /** Returns the terminal event of a container that did not pass. */
    public synchronized ContainerEvent.Exited exited(ContainerId id) {
        return new ContainerEvent.Exited(
                id, new ExitStatus.Signalled(signal), "The task was killed before it started.");
    }
}
