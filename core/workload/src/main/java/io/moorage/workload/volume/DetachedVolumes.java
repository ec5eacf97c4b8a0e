package io.moorage.workload.volume;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.workload.Turn;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.volume.DetachedVolume.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The volumes that belong to no instance, such as those of a removed workload. They hold only disk, and are deleted when
 * their retention period is over. A scheduler that calls {@link #keep} must run a turn at {@link #wakeAt}.
 */
@Experimental
public final class DetachedVolumes {
    public static final Duration RETENTION_DEFAULT = Duration.ofHours(24);

    private final Bindings bindings;
    private final RetentionClock clock;
    private Duration retention = RETENTION_DEFAULT;
    private Instant checkedAt = Instant.MAX;
    private Instant wakeAt = Instant.MAX;

    DetachedVolumes(Bindings bindings, StateStore store) {
        this.bindings = bindings;
        clock = new RetentionClock(store);
    }

    /** Sets the retention period of the volumes that are detached from now on. */
    public void retainFor(Duration period) {
        retention = period;
    }

    /** Returns the records, sorted by ID. */
    public List<DetachedVolume> all() {
        return List.copyOf(bindings.detached().values());
    }

    public Optional<DetachedVolume> find(String id) {
        return Optional.ofNullable(bindings.detached().get(id));
    }

    /** Returns the records that wait for an instance; see {@link #adopt}. */
    public List<DetachedVolume> adoptable() {
        return bindings.adoptable();
    }

    /** Takes an instance's volumes from it and keeps them. The next launch with this key gets new ones. */
    public void keep(Turn turn, String key, Cause cause, Instant since) {
        var binding = bindings.byKey().get(key);
        if (binding != null && binding.state() == VolumeBinding.State.LOST) {
            bindings.remove(binding);
        } else if (binding != null) {
            bindings.detach(binding, new DetachedVolume(binding.id(), key, cause, since, expiry(turn), false));
        }
    }

    /** Returns whether the detached volumes have the role and the paths that an instance needs. Sizes may differ. */
    public boolean suits(String id, VolumeRequest request) {
        return find(id).flatMap(detached -> bindings.byId(id))
                .filter(binding -> binding.role().equals(request.claim().role())
                        && paths(binding.volumes()).equals(paths(request.volumes())))
                .isPresent();
    }

    /**
     * Gives detached volumes to an instance.
     *
     * @return false if the instance already has volumes, or these do not suit it
     */
    public boolean attach(String id, VolumeRequest request) {
        boolean possible = suits(id, request) && !bindings.byKey().containsKey(request.key());
        if (possible) {
            bindings.attach(id, request.key(), request.volumes());
        }
        return possible;
    }

    /** Gives an instance without volumes those that wait for it, if any. Call it before the instance is placed. */
    public void adopt(VolumeRequest request) {
        for (var detached : adoptable()) {
            if (VolumeNames.matches(detached.key(), request.key()) && attach(detached.id(), request)) {
                return;
            }
        }
    }

    /** Lets the next instance with this key adopt the volumes, in place of any others. Their retention starts again. */
    public void assign(Turn turn, String id, String key) {
        var role = bindings.byId(id).orElseThrow().role();
        adoptable().stream()
                .filter(other -> VolumeNames.matches(other.key(), key)
                        && bindings.byId(other.id()).orElseThrow().role().equals(role))
                .forEach(other -> bindings.update(new DetachedVolume(
                        other.id(), other.key(), other.cause(), other.since(), other.expiry(), false)));
        var old = find(id).orElseThrow();
        bindings.update(new DetachedVolume(id, key, old.cause(), old.since(), extended(turn, old), true));
        bindings.markUsed(id);
    }

    /** Returns when the data will be deleted if the masters keep running; empty for never. */
    public Optional<Instant> keptUntil(DetachedVolume detached, Instant now) {
        return detached.expiry().map(at -> now.plus(at.minus(clock.read(now))));
    }

    /** Returns when the next turn is needed, or {@link Instant#MAX} for never. */
    public Instant wakeAt() {
        return wakeAt;
    }

    void restartRetention(Turn turn) {
        all().stream()
                .filter(detached -> detached.expiry().isPresent())
                .forEach(detached -> bindings.update(detached.expiringAt(extended(turn, detached))));
    }

    /** Starts the retention again, unless a shorter period would then delete the volume earlier. */
    private Optional<Duration> extended(Turn turn, DetachedVolume detached) {
        return detached.expiry()
                .map(old -> expiry(turn).filter(at -> at.compareTo(old) > 0).orElse(old));
    }

    /** Returns the start of a message that names a kept volume of the role on the agent, or the empty string. */
    String occupying(Role role, AgentId agent) {
        return bindings.detached().values().stream()
                .flatMap(detached -> bindings.byId(detached.id()).stream()
                        .filter(binding ->
                                binding.role().equals(role) && binding.agentId().equals(agent))
                        .map(binding ->
                                "a kept volume of '%s' holds %d MiB (see 'moor volume list', then 'moor volume restore' or 'moor volume destroy'), and "
                                        .formatted(
                                                detached.key().replaceFirst("#\\d+$", ""),
                                                binding.volumes().stream()
                                                        .mapToLong(VolumeSpec::sizeMib)
                                                        .sum())))
                .findFirst()
                .orElse("");
    }

    void settle(Turn turn) {
        var now = turn.now();
        if (now.isBefore(wakeAt) && !now.isBefore(checkedAt)) {
            return;
        }
        checkedAt = now;
        wakeAt = Instant.MAX;
        var expiring =
                all().stream().filter(detached -> detached.expiry().isPresent()).toList();
        if (expiring.isEmpty()) {
            return;
        }
        var elapsed = clock.advance(now);
        for (var detached : expiring) {
            var left = detached.expiry().orElseThrow().minus(elapsed);
            if (left.isPositive()) {
                var next = now.plus(left.compareTo(RetentionClock.STEP) < 0 ? left : RetentionClock.STEP);
                wakeAt = next.isBefore(wakeAt) ? next : wakeAt;
            } else {
                bindings.expire(detached.id());
            }
        }
    }

    private Optional<Duration> expiry(Turn turn) {
        checkedAt = Instant.MAX;
        return Optional.of(clock.advance(turn.now()).plus(retention));
    }

    static List<String> paths(List<VolumeSpec> volumes) {
        return volumes.stream().map(VolumeSpec::containerPath).toList();
    }
}
