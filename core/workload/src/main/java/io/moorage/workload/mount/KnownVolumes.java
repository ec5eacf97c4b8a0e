package io.moorage.workload.mount;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Internal;
import io.moorage.api.Role;
import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.volume.VolumeClaim.Submission;
import io.moorage.api.volume.VolumeUse;
import io.moorage.api.volume.VolumeWriters;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The named volumes of a framework's roles. A {@code TurnScheduler} keeps them up to date, and passes them to each turn. */
@Experimental
public final class KnownVolumes {
    private final Map<VolumeKey, ClusterVolume> byName = new HashMap<>();
    private final Map<String, VolumeKey> names = new HashMap<>();
    private final Set<Role> changedRoles = new HashSet<>();
    private final ClaimReporter claims = new ClaimReporter();

    /**
     * Returns the scheduler's claims.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Javadoc allows this tag on a method.
    public ClaimReporter claims() {
        return claims;
    }

    /**
     * Returns the error message for a definition that could never write to one of its volumes.
     *
     * @since 0.6
     */
    public Optional<String> rejection(List<VolumeUse> uses) {
        return rejection(uses, Set.of());
    }

    /**
     * Returns the error message for a definition that comes from this submission.
     *
     * @since 0.6
     */
    public Optional<String> rejection(List<VolumeUse> uses, Optional<Submission> submission) {
        return rejection(uses, submission, Set.of());
    }

    /**
     * Returns that error message as if some workloads had been removed.
     *
     * @param leaving their names, as in {@link io.moorage.api.VolumeWriter}
     * @since 0.6
     */
    public Optional<String> rejection(List<VolumeUse> uses, Optional<Submission> submission, Set<String> leaving) {
        return rejection(
                uses.stream().map(use -> use.with(use.claim().with(submission))).toList(), leaving);
    }

    private Optional<String> rejection(List<VolumeUse> uses, Set<String> leaving) {
        return uses.stream()
                .flatMap(use -> use.names().stream()
                        .flatMap(name -> writers(use.role(), name, leaving).rejection(name, use.claim()).stream()))
                .findFirst();
    }

    private VolumeWriters writers(Role role, String name, Set<String> leaving) {
        var all = find(role, name).map(ClusterVolume::writers).orElse(VolumeWriters.NONE);
        var staying = all.claims().stream().filter(claim -> !leaving.contains(claim.workload()));
        return new VolumeWriters(all.many(), staying.toList(), all.tasks());
    }

    /** Observes an event, and returns whether it was only about volumes. */
    public boolean take(SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed) {
            byName.clear();
            names.clear();
        }
        if (!(event instanceof SchedulerEvent.VolumesChanged changed)) {
            return false;
        }
        changed.removed().forEach(this::remove);
        changed.volumes().forEach(this::put);
        return true;
    }

    private void remove(String id) {
        var key = names.remove(id);
        if (key != null) {
            byName.remove(key);
            changedRoles.add(key.role());
        }
    }

    private void put(ClusterVolume volume) {
        var key = new VolumeKey(volume.role(), volume.name());
        var before = byName.put(key, volume);
        if (before != null) {
            names.remove(before.id());
        }
        names.put(volume.id(), key);
        if (before == null || !placement(before).equals(placement(volume))) {
            changedRoles.add(volume.role());
        }
    }

    private static List<?> placement(ClusterVolume volume) {
        return List.of(volume.state(), volume.holder(), volume.sizeMib(), volume.settings(), volume.writers());
    }

    public Optional<ClusterVolume> find(Role role, String name) {
        return Optional.ofNullable(byName.get(new VolumeKey(role, name)));
    }

    /** Returns whether another agent than this one holds the volume, or it starts again empty wherever its next task runs. */
    public boolean isElsewhere(VolumeKey key, AgentId agentId) {
        return find(key.role(), key.name())
                .filter(volume -> volume.holder()
                        .map(holder -> !holder.agentId().equals(agentId))
                        .orElseGet(() -> volume.state() == ClusterVolume.State.UNPLACED
                                && volume.events().stream()
                                        .anyMatch(event -> event.kind().equals("RECOVERED"))))
                .isPresent();
    }

    /** Returns the roles in which this turn has changed where tasks with volumes can run. */
    public Set<Role> changedRoles() {
        return Collections.unmodifiableSet(changedRoles);
    }

    /** Clears {@link #changedRoles}. */
    public void endTurn() {
        changedRoles.clear();
    }
}
