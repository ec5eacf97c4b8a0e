package io.moorage.agent.runtime.launch;

import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.containerizer.ExecRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One thing that the agent does around a container. {@link LaunchPipeline} owns all threads, kills, time limits and reports, so a step is
 * plain blocking code. Calls for one container never overlap, and calls for different containers are concurrent.
 */
public interface LaunchStep {
    /** A step's effect on a container. The changes of a stage are applied in order after all its steps, and must be quick. */
    interface Change {
        Change NONE = config -> config;

        ContainerConfig apply(ContainerConfig config) throws IOException;
    }

    /** Returns the name that users see. */
    String name();

    /** Returns whether the container needs this step. Must not block. */
    default boolean appliesTo(ContainerConfig config) {
        return true;
    }

    /** Returns the steps to run for a container, which are several if this one stands for a family. */
    default List<LaunchStep> select(ContainerConfig config) {
        return appliesTo(config) ? List.of(this) : List.of();
    }

    /** Returns the result of the work if no method of this step can block meanwhile, and otherwise false without running it. */
    default boolean ifInstant(BooleanSupplier work) {
        return false;
    }

    /** Returns how long {@link #prepare} may take; empty for a step that fails by itself when it stalls, or waits for the master. */
    default Optional<Duration> timeLimit() {
        return Optional.empty();
    }

    /** Returns the builder of the thread for {@link #prepare}. An interrupt of a virtual thread also closes its sockets. */
    default Thread.Builder threads() {
        return Thread.ofVirtual();
    }

    /**
     * Does the work that precedes the start. A kill, the time limit and another step's failure interrupt it.
     *
     * @throws IOException with the cause as part of a sentence, or a {@link StepFailedException}
     */
    default Change prepare(StepContext context) throws IOException, InterruptedException {
        return Change.NONE;
    }

    /** Repeats the part of a {@link Change} that others need after a restart of the agent, for a container that was launched. */
    default ContainerConfig restore(ContainerConfig config) {
        return config;
    }

    /** Adopts the containers that need this step, and deletes what others have left. Called once, first, and must not block. */
    default void recover(List<StepContext> known) {}

    /** Follows the start, and again a restart of the agent. Returns the event to report. */
    default ContainerEvent.Started started(StepContext context, ContainerEvent.Started event)
            throws InterruptedException {
        return event;
    }

    /** Returns the configuration with which to resize a running executor. */
    default ContainerConfig resize(StepContext context, ContainerConfig resized) throws InterruptedException {
        return resized;
    }

    /** Returns the request with which to run a command in the container. Unlike the other calls, it can come at any time. */
    default ExecRequest enter(StepContext context, ExecRequest request) throws IOException {
        return request;
    }

    /**
     * Cleans up, and returns the terminal event to report. Steps end in reverse order, after any outcome of {@link #prepare}. If the
     * agent stops first, its next run calls this again, and may then prepare the same container again.
     */
    default ContainerEvent ended(StepContext context, ContainerEvent event) throws InterruptedException {
        return event;
    }

    /** Called after the runtimes are closed. Containers keep running. */
    default void close() {}

    /** A step that never blocks. A container with no others is launched on the caller's thread. */
    interface NonBlocking extends LaunchStep {
        @Override
        default boolean ifInstant(BooleanSupplier work) {
            return work.getAsBoolean();
        }
    }
}
