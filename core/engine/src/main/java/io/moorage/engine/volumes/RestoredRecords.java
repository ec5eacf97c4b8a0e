package io.moorage.engine.volumes;

import io.moorage.api.AgentId;
import io.moorage.api.VolumeSettings;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.engine.command.View;
import io.moorage.engine.command.VolumeChange;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.Event.Kind;
import io.moorage.link.volume.VolumeCopy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Merges what the store or an agent knows of a volume into a registry that was restored from an older backup. */
public final class RestoredRecords {
    /** How long after a restore a launch does not create a volume without asking the store. */
    private static final Duration DOUBT = Duration.ofDays(30);

    private RestoredRecords() {}

    /** Returns whether the store may have volumes that are newer than the registry's backup. */
    static boolean mayLackVolumes(View view, Instant now) {
        return ClusterLineage.restoredAt(view.epoch().clusterId())
                .filter(at -> now.isBefore(at.plus(DOUBT)))
                .isPresent();
    }

    /** Returns the changed records. A volume that is already confirmed may have changed since, and stays as it is. */
    static List<NamedVolume> confirm(View view, VolumeChange.Confirm confirm, Instant now) {
        var known = view.decided().volumes().find(confirm.volumeId());
        if (known.filter(volume -> !volume.unconfirmed()).isPresent()) {
            return List.of();
        }
        return confirm
                .stored()
                .map(found -> merge(view, found, now))
                .orElse(known.stream().toList())
                .stream()
                .map(volume -> volume.id().equals(confirm.volumeId())
                        ? volume.edit().unconfirmed(false).build()
                        : volume)
                .toList();
    }

    private static List<NamedVolume> merge(View view, NamedVolume found, Instant now) {
        var volumes = view.decided().volumes();
        var merged = volumes.find(found.id()).map(known -> newer(known, found)).orElse(found);
        var volume = unconfirmed(merged, now);
        var other = volumes.find(volume.role(), volume.name())
                .filter(named -> volume.destroyedAt().isEmpty() && !named.id().equals(volume.id()));
        if (other.isEmpty()) {
            return List.of(volume);
        }
        if (other.get().isPlaceholder(view.epoch().clusterId())) {
            // It has no data to keep, so it expires at once.
            var expired = Optional.of(now.minus(NamedVolume.RETENTION));
            return List.of(
                    other.get().edit().unconfirmed(false).destroyedAt(expired).build(), volume);
        }
        return other.get().createdAt().isBefore(volume.createdAt())
                ? List.of(renamed(other.get(), now), volume)
                : List.of(renamed(volume, now));
    }

    /** Nothing that was in progress continues, and waits start again. */
    public static NamedVolume unconfirmed(NamedVolume volume, Instant now) {
        return volume.edit()
                .unconfirmed(true)
                // The lease may have been lengthened or removed since. The holder's next report confirms it.
                .enforcedLease(volume.fencedUntil().isPresent() ? volume.enforcedLease() : Duration.ZERO)
                .move(Optional.empty())
                .recovery(Optional.empty())
                .snapshotRequest(Optional.empty())
                .fencedUntil(volume.fencedUntil().map(until -> VolumeRecovery.expiry(volume, now)))
                .destroyedAt(volume.destroyedAt().map(at -> now))
                .build();
    }

    private static NamedVolume newer(NamedVolume known, NamedVolume found) {
        boolean ahead = found.generation() > known.generation()
                || (found.generation() == known.generation()
                        && known.source().isPresent()
                        && found.holder().isPresent()
                        && known.destroyedAt().isEmpty());
        return (ahead ? found : known)
                .edit()
                .sizeMib(Math.max(known.sizeMib(), found.sizeMib()))
                .users(known.users().isEmpty() ? found.users() : known.users())
                .events(known.events().isEmpty() ? found.events() : known.events())
                .snapshots(lastSnapshotAt(found).isAfter(lastSnapshotAt(known)) ? found.snapshots() : known.snapshots())
                .build();
    }

    private static Instant lastSnapshotAt(NamedVolume volume) {
        return volume.snapshots().isEmpty()
                ? Instant.MIN
                : volume.snapshots().getLast().at();
    }

    private static NamedVolume renamed(NamedVolume volume, Instant now) {
        var name = "%.90s-%.8s".formatted(volume.name(), volume.id());
        return volume.edit()
                .name(name)
                .event(
                        now,
                        Kind.WARNING,
                        "Volume '%s' is now named '%s', because the restore found a newer volume of the same name."
                                .formatted(volume.name(), name))
                .build();
    }

    /** Returns the records that an agent's current copy changes. Its word counts only until the restore is settled. */
    static List<NamedVolume> claimed(View view, AgentId agent, VolumeCopy copy, Instant now) {
        var volumes = view.decided().volumes();
        var known = volumes.find(copy.volume().id());
        boolean open =
                view.decided().held() || known.filter(NamedVolume::unconfirmed).isPresent();
        boolean news = known.map(volume -> volume.role().equals(copy.volume().role())
                        && (copy.generation() > volume.generation()
                                || (copy.generation() == volume.generation()
                                        && volume.holder().isEmpty())))
                .orElse(volumes.all().size() < VolumeLimits.PER_CLUSTER_MAX);
        return open
                        && news
                        && copy.state() == VolumeCopy.State.CURRENT
                        && copy.volume().heldBy(agent)
                        && isValid(copy, now)
                ? merge(
                        view,
                        copy.volume()
                                .forAgent()
                                .edit()
                                .generation(copy.generation())
                                .source(Optional.empty())
                                .build(),
                        now)
                : List.of();
    }

    /** The record is stored, so a time that overflows would stop every later leader too. */
    private static boolean isValid(VolumeCopy copy, Instant now) {
        var volume = copy.volume();
        return VolumeLimits.definitionProblem(volume.name(), volume.sizeMib(), volume.settings())
                        .isEmpty()
                && copy.generation() > 0
                && copy.generation() < Integer.MAX_VALUE
                && volume.destroyedAt().isEmpty()
                && !volume.enforcedLease().isNegative()
                && volume.enforcedLease().compareTo(VolumeSettings.INTERVAL_MAX) <= 0
                && !volume.createdAt().isBefore(Instant.EPOCH)
                && volume.createdAt().isBefore(now.plus(ChronoUnit.CENTURIES.getDuration()));
    }
}
