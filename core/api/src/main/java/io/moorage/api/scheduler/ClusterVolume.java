package io.moorage.api.scheduler;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.VolumeSettings;
import io.moorage.api.format.Compatible;
import io.moorage.api.volume.VolumeWriters;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A named volume as {@link SchedulerEvent.VolumesChanged} describes it.
 *
 * @param id unlike the name, it is never used again
 * @param events the latest ones, oldest first
 * @param writers who may write to it. Since 0.6.
 */
@Experimental
public record ClusterVolume(
        String id,
        Role role,
        String name,
        State state,
        Optional<Holder> holder,
        long sizeMib,
        VolumeSettings settings,
        List<Event> events,

        @Compatible("The master enforces the rule for a plugin that ignores it.")
        VolumeWriters writers) {
    /** The framework label with which a plugin opts in to {@link SchedulerEvent.VolumesChanged}; its value is {@code true}. */
    public static final String LABEL = "moorage.events.volumes";

    public ClusterVolume {
        events = List.copyOf(events);
        writers = Objects.requireNonNullElse(writers, VolumeWriters.NONE);
    }

    /** Whether tasks can mount the volume. */
    @Experimental
    public enum State {
        /** The first task that mounts it chooses the agent. */
        UNPLACED,
        /** Tasks can mount it on its holder. */
        READY,
        /** Its tasks are stopped for the last pass of a move. */
        MOVING,
        /** It waits for an agent or for its data. */
        RESTORING,
        /** It waits for a person's decision. */
        LOST
    }

    /** The agent with the current copy. */
    @Experimental
    public record Holder(AgentId agentId, String hostname, boolean connected) {}

    /**
     * Something that the volume's team should know.
     *
     * @param number rises with each event of the volume
     * @param kind such as SNAPSHOT_FAILED, LOST or RECOVERED; later releases may add kinds
     */
    @Experimental
    public record Event(long number, Instant at, String kind, String message) {}

    /** Returns whether the framework has the {@link #LABEL}. */
    public static boolean requestedBy(FrameworkInfo framework) {
        return "true".equals(framework.profile().labels().get(LABEL));
    }
}
