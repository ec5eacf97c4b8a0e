package io.moorage.agent.daemon;

import io.moorage.api.CheckStatus;
import io.moorage.api.ContainerId;
import io.moorage.api.HealthResult;
import io.moorage.api.containerizer.ContainerConfig;
import java.util.List;
import java.util.Optional;

/** Runs the health checks of containers, and the checks that are only told. Called from the agent's loop; must not block; every order may come twice. */
public interface HealthWatch extends AutoCloseable {
    /** Hears what checks found. May be called from any thread. */
    interface Listener {
        /**
         * A health check counted.
         *
         * @param kill whether the task is to be ended for it
         */
        void on(ContainerId containerId, boolean healthy, boolean kill, String message, List<HealthResult> results);

        /** A check found this; whether it is news is not asked. */
        void found(ContainerId containerId, CheckStatus status);
    }

    /** Called once, before any watch. */
    void begin(Listener listener);

    /**
     * Begins or goes on with the checks that the container's task asks for.
     *
     * @param ip where its ports are reached; empty for the agent's own
     * @param pid of its first process; 0 if unknown
     * @param healthy whether it was last reported as healthy
     * @param check the last reported result of its general check
     */
    void watch(ContainerConfig config, String ip, long pid, boolean healthy, Optional<CheckStatus> check);

    /** Ends them; unknown containers are no error. */
    void unwatch(ContainerId containerId);

    /** Sets whether the container is frozen, so that its checks do not count. Any thread may call this. */
    default void suspend(ContainerId containerId, boolean suspended) {}

    @Override
    void close();

    /** Runs no check: every task counts as one without. */
    static HealthWatch none() {
        return new HealthWatch() {
            @Override
            public void begin(Listener listener) {}

            @Override
            public void watch(
                    ContainerConfig config, String ip, long pid, boolean healthy, Optional<CheckStatus> check) {}

            @Override
            public void unwatch(ContainerId containerId) {}

            @Override
            public void close() {}
        };
    }
}
