package io.moorage.agent.engine.volumes;

import io.moorage.api.VolumeMount.Binding;
import io.moorage.link.ToMaster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The disk, tasks and link that a {@link VolumeReconciler} controls. No method may call the reconciler. */
public interface VolumeEffects {
    /** Stores a record atomically and durably. Returns false if that failed. */
    boolean save(LocalCopy copy);

    /**
     * Ensures that the copy's tasks are killed at this uptime even if the agent dies, or never if it is absent. The time
     * must survive a restart of the agent, but not of the host. Returns false if that failed.
     */
    boolean enforceLease(LocalCopy copy, Optional<Duration> until);

    /** Starts a job, which must end with {@link VolumeReconciler#finished}, even if it is cancelled. */
    void start(VolumeJob job, List<LocalCopy> copies);

    void cancel(VolumeJob job);

    /** Passes an {@code AgentInput.ReleaseVolume} to the engine. It is repeated while tasks remain. */
    void stopTasks(Binding binding, boolean graceful, String cause);

    void send(ToMaster.VolumeReport report);
}
