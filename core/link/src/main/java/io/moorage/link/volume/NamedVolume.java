package io.moorage.link.volume;

import io.moorage.api.AgentId;
import io.moorage.api.ClusterId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.VolumeMount;
import io.moorage.api.VolumeSettings;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.api.format.Compatible;
import io.moorage.api.format.Requires;
import io.moorage.api.volume.VolumeClaim;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The registry's record of a named volume.
 *
 * @param id 32 hexadecimal digits. Unlike the name, it is never used again, so it identifies directories and the repository.
 * @param generation rises whenever another copy becomes the current one
 * @param holder the agent with the current copy; absent until the volume is placed
 * @param source present until the holder has reported the copy of this generation
 * @param lost whether the holder is gone or no longer has the data
 * @param enforcedLease the longest lease that a task may have, or zero if one may run without
 * @param fencedUntil present while the lease of the previous holder may still be valid
 * @param unconfirmed whether the record comes from a backup and has not yet been compared with the store
 * @param users the workloads that mounted it last, oldest first
 * @param snapshots oldest first
 * @param events the latest ones, oldest first
 * @param writers absent for a volume from before that setting, which has one writer unless it was already shared
 * @param recovery present while the master may still choose newer data, because it chose the source and no task has written
 * @param abandonedGeneration that of the last restore which was given up before any task wrote to it
 * @param claims the definitions that mount it, oldest first
 */
public record NamedVolume(
        String id,
        Role role,
        String name,
        Instant createdAt,
        long sizeMib,
        VolumeSettings settings,
        long generation,
        Optional<AgentId> holder,
        Optional<VolumeSource> source,
        boolean lost,
        Optional<Move> move,
        Duration enforcedLease,
        Optional<Instant> fencedUntil,
        boolean unconfirmed,
        List<User> users,
        List<VolumeSnapshot> snapshots,
        Optional<SnapshotRequest> snapshotRequest,
        List<Event> events,
        Optional<Instant> destroyedAt,

        @Compatible("A leader that drops it leaves a volume from before the rule.")
        Optional<VolumeClaim.Writers> writers,

        @Compatible("Schedulers declare their claims to each leader again.")
        List<Claim> claims,

        @Requires(VolumeCopy.CAPABILITY) Optional<Recovery> recovery,

        @Compatible("Without it, the copy stays until a person deletes it.")
        Optional<Long> abandonedGeneration) {
    /** How long a destroyed volume and the source of a move are kept. */
    public static final Duration RETENTION = Duration.ofHours(24);

    /** The settings of the data of a destroyed persistent volume. Without snapshots, restoring it needs no further disk. */
    public static final VolumeSettings UNPROTECTED = new VolumeSettings(
            Duration.ZERO,
            VolumeSettings.DEFAULT.snapshotsKept(),
            VolumeSettings.DEFAULT.freezeMax(),
            "",
            "",
            Duration.ZERO,
            false);

    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    public NamedVolume {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("A volume's ID must have 32 hexadecimal digits.");
        }
        users = List.copyOf(users);
        snapshots = List.copyOf(snapshots);
        events = List.copyOf(events);
        writers = Objects.requireNonNullElse(writers, Optional.empty());
        claims = claims == null ? List.of() : List.copyOf(claims);
        recovery = Objects.requireNonNullElse(recovery, Optional.empty());
        abandonedGeneration = Objects.requireNonNullElse(abandonedGeneration, Optional.empty());
    }

    /**
     * What a recovery has replaced.
     *
     * @param lastHolder the agent that had the newest data, unless it was connected and a person gave that up
     * @param generation the lowest that its copy of that data can have
     */
    public record Recovery(Optional<AgentId> lastHolder, long generation) {}

    /** A claim with the scheduler that declared it. */
    public record Claim(FrameworkId frameworkId, VolumeClaim claim) {}

    /** What can be done with a volume. Whether its holder is connected is not part of it. */
    public enum State {
        /** The first task that mounts it chooses the agent. */
        UNPLACED,
        /** Tasks can mount it on its holder, also while a move copies ahead. */
        READY,
        /** Its tasks are stopped for the last pass of a move. */
        MOVING,
        /** It waits for an agent with room, for its data, or for the previous holder's lease to expire. */
        RESTORING,
        /** It waits for a decision. */
        LOST,
        DESTROYED
    }

    /**
     * One attempt to move a volume. Volumes that a task mounts together have the same attempt, and commit together.
     *
     * @param last whether the holder is to stop the tasks and send the remaining changes
     */
    public record Move(String id, AgentId target, Instant startedAt, boolean last) {}

    /**
     * A workload, with the resources and the runtime that one of its tasks needs.
     *
     * @param mounted the IDs of all volumes of that task or its group
     * @param running whether it had a task when the holder was last connected
     * @param ownsSettings whether its last launch gave the volume's settings, and those are not the defaults
     */
    public record User(
            FrameworkId frameworkId,
            VolumeMount.Placement placement,
            Resources resources,
            String runtime,
            List<String> mounted,
            boolean running,
            boolean ownsSettings) {
        public User {
            mounted = List.copyOf(mounted);
        }

        public User withRunning(boolean now) {
            return new User(frameworkId, placement, resources, runtime, mounted, now, ownsSettings);
        }

        public User withOwnsSettings(boolean now) {
            return new User(frameworkId, placement, resources, runtime, mounted, running, now);
        }

        public boolean is(FrameworkId framework, String workload) {
            return frameworkId.equals(framework) && placement.workload().equals(workload);
        }
    }

    /** An order to take a snapshot. Volumes with the same request are copied during one freeze. */
    public record SnapshotRequest(String id, Instant at, boolean automatic) {}

    /** Something that the team should know. The numbers of one volume's events rise from 1. */
    public record Event(long number, Instant at, Kind kind, String message) {
        /** What happened. */
        public enum Kind {
            WARNING,
            SNAPSHOT_FAILED,
            SNAPSHOT_LATE,
            SNAPSHOT_DAMAGED,
            MOVED,
            MOVE_FAILED,
            LOST,
            RECOVERED,
            RESTORE_FAILED
        }
    }

    /** Returns an empty volume without a holder. */
    public static NamedVolume create(
            String id, Role role, String name, Instant now, long sizeMib, VolumeSettings settings) {
        return new NamedVolume(
                id,
                role,
                name,
                now,
                sizeMib,
                settings,
                1,
                Optional.empty(),
                Optional.of(new VolumeSource.Empty()),
                false,
                Optional.empty(),
                Duration.ZERO,
                Optional.empty(),
                false,
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.of(VolumeClaim.Writers.ONE),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    public State state() {
        if (destroyedAt.isPresent()) {
            return State.DESTROYED;
        }
        if (lost) {
            return State.LOST;
        }
        if (move.filter(Move::last).isPresent()
                || source.filter(VolumeSource.Moved.class::isInstance).isPresent()) {
            return State.MOVING;
        }
        if (unconfirmed
                || fencedUntil.isPresent()
                || source.filter(from -> !(from instanceof VolumeSource.Empty)).isPresent()) {
            return State.RESTORING;
        }
        return holder.isPresent() ? State.READY : State.UNPLACED;
    }

    /** Returns whether the record only reserves a name, until the store shows if restored masters had a volume of that name. */
    public boolean isPlaceholder(ClusterId cluster) {
        return unconfirmed
                && holder.isEmpty()
                && generation == 1
                && destroyedAt.isEmpty()
                && ClusterLineage.restoredAt(cluster)
                        .filter(at -> !createdAt.isBefore(at))
                        .isPresent();
    }

    /** Returns whether the volume waits to take over this kept copy, which may be one of another volume. */
    public boolean awaitsCopy(AgentId agentId, String volumeId, long copyGeneration) {
        return heldBy(agentId)
                && destroyedAt.isEmpty()
                && source.orElse(null) instanceof VolumeSource.KeptCopy kept
                && kept.volumeId().orElse(id).equals(volumeId)
                && kept.generation() == copyGeneration;
    }

    public boolean heldBy(AgentId agentId) {
        return holder.equals(Optional.of(agentId));
    }

    public boolean movingTo(AgentId agentId) {
        return move.filter(attempt -> attempt.target().equals(agentId)).isPresent();
    }

    /** Returns the newest snapshot that is not known to be damaged. */
    public Optional<VolumeSnapshot> newestSnapshot() {
        return snapshots.reversed().stream()
                .filter(snapshot -> !snapshot.damaged())
                .findFirst();
    }

    public Optional<Event> lastEvent(Event.Kind kind) {
        return events.reversed().stream().filter(event -> event.kind() == kind).findFirst();
    }

    /** Returns the record without the lists that agents do not need. */
    public NamedVolume forAgent() {
        return edit().users(List.of())
                .snapshots(List.of())
                .events(List.of())
                .claims(List.of())
                .recovery(Optional.empty())
                .build();
    }

    public NamedVolumeBuilder edit() {
        return new NamedVolumeBuilder(this);
    }
}
