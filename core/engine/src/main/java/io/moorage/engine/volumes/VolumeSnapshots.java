package io.moorage.engine.volumes;

import com.google.re2j.Pattern;
import io.moorage.api.VolumeSettings;
import io.moorage.engine.command.View;
import io.moorage.engine.command.VolumeChange;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.Event.Kind;
import io.moorage.link.volume.NamedVolume.State;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeSnapshot;
import io.moorage.link.volume.VolumeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Requests snapshots and records their results. Each method returns the changed records. */
final class VolumeSnapshots {
    /** Only reached while the store cannot delete expired snapshots. */
    static final int RECORDED_MAX = 2 * VolumeSettings.SNAPSHOTS_KEPT_MAX + 50;

    static final Duration FIRST_DELAY = Duration.ofMinutes(10);
    private static final Duration RETRY_FIRST = Duration.ofMinutes(5);
    private static final Duration LATE_AFTER = Duration.ofHours(1);
    private static final int AT_ONCE_PER_AGENT = 2;
    private static final Pattern SNAPSHOT_ID = Pattern.compile("[0-9a-f]{64}");

    private VolumeSnapshots() {}

    /** Replaces a pending request, whose snapshot may lack what was written since. */
    static List<NamedVolume> request(View view, NamedVolume volume, boolean automatic, Instant now) {
        var id = VolumeFacts.newId(
                view, now, volume.id(), volume.snapshotRequest(), volume.newestSnapshot(), volume.events());
        var request = Optional.of(new NamedVolume.SnapshotRequest(id, now, automatic));
        return VolumeFacts.group(view.state(), volume).stream()
                .filter(member -> member.equals(volume)
                        || (member.state() == State.READY
                                && member.settings().snapshotEvery().isPositive()))
                .map(member -> member.edit().snapshotRequest(request).build())
                .toList();
    }

    static List<NamedVolume> finish(View view, NamedVolume volume, Instant now) {
        if (volume.snapshotRequest().isEmpty()) {
            return List.of();
        }
        var request = volume.snapshotRequest().get();
        var holder = volume.holder()
                .flatMap(view.decided()::agent)
                .filter(agent -> agent.standing() == AdmittedAgent.Standing.ADMITTED);
        if (volume.lost() || holder.isEmpty()) {
            return fail(volume, "its agent is unreachable or lacks the data", now);
        }
        var result = VolumeFacts.copy(view.state(), volume, VolumeCopy.State.CURRENT)
                .flatMap(VolumeCopy::snapshot)
                .filter(found -> found.requestId().equals(request.id()))
                .orElse(null);
        if (result == null) {
            return List.of();
        }
        if (!result.error().isEmpty()
                || !SNAPSHOT_ID.matcher(result.snapshotId()).matches()) {
            return fail(volume, result.error().isEmpty() ? "the agent reported an invalid ID" : result.error(), now);
        }
        if (volume.snapshots().size() >= RECORDED_MAX) {
            return fail(
                    volume,
                    "it has %d snapshots, and the expired ones are not deleted yet".formatted(RECORDED_MAX),
                    now);
        }
        var all = new ArrayList<>(volume.snapshots());
        all.add(new VolumeSnapshot(
                result.snapshotId(),
                volume.generation(),
                request,
                result.bytes(),
                result.frozen(),
                Optional.empty(),
                false));
        return List.of(
                volume.edit().snapshotRequest(Optional.empty()).snapshots(all).build());
    }

    private static List<NamedVolume> fail(NamedVolume volume, String cause, Instant now) {
        return List.of(volume.edit()
                .snapshotRequest(Optional.empty())
                .event(
                        now,
                        Kind.SNAPSHOT_FAILED,
                        "Cannot take a snapshot of volume '%s': %s"
                                .formatted(volume.name(), VolumeFacts.sentence(cause)))
                .build());
    }

    /** Requests a snapshot that is due, or reports once that it is late. */
    static List<NamedVolume> schedule(View view, NamedVolume volume, Instant now) {
        var every = volume.settings().snapshotEvery();
        if (every.isZero() || volume.state() != State.READY || volume.source().isPresent()) {
            return List.of();
        }
        // After a recovery, the newest snapshot may hold the data that was rolled back.
        var start = volume.lastEvent(Kind.RECOVERED).map(NamedVolume.Event::at);
        var newest = volume.newestSnapshot()
                .filter(found -> found.generation() == volume.generation()
                        || start.filter(at -> !at.isBefore(found.at())).isEmpty())
                .map(VolumeSnapshot::at);
        var since = newest.or(() -> start).orElse(volume.createdAt());
        var interval = newest.isPresent() ? every : Collections.min(List.of(every, FIRST_DELAY));
        if (!VolumeFacts.elapsed(interval, since, now)) {
            return List.of();
        }
        if (VolumeFacts.retryDue(volume, Kind.SNAPSHOT_FAILED, since, RETRY_FIRST, every, now)
                && canStart(view, volume)) {
            return request(view, volume, true, now);
        }
        boolean late = now.isAfter(since.plus(interval).plus(LATE_AFTER))
                && volume.snapshotRequest()
                        .filter(request -> !VolumeFacts.elapsed(LATE_AFTER, request.at(), now))
                        .isEmpty()
                && volume.lastEvent(Kind.SNAPSHOT_LATE)
                        .filter(event -> event.at().isAfter(since.plus(interval)))
                        .isEmpty();
        return late
                ? List.of(volume.edit()
                        .event(
                                now,
                                Kind.SNAPSHOT_LATE,
                                "The snapshot of volume '%s' is late: there has been none for %s. Run 'moor volume describe %s'."
                                        .formatted(volume.name(), VolumeFacts.age(since, now), volume.name()))
                        .build())
                : List.of();
    }

    private static boolean canStart(View view, NamedVolume volume) {
        return volume.move().isEmpty()
                && VolumeFacts.copy(view.state(), volume, VolumeCopy.State.CURRENT)
                        .isPresent()
                && VolumeFacts.group(view.state(), volume).stream()
                        .allMatch(member -> member.snapshotRequest().isEmpty())
                // Counted per role, so that one team's slow snapshots cannot keep another's from starting.
                && view.decided().volumes().on(volume.holder().orElseThrow()).stream()
                                .filter(other -> other.role().equals(volume.role()))
                                .flatMap(other -> other.snapshotRequest().stream())
                                .distinct()
                                .count()
                        < AT_ONCE_PER_AGENT;
    }

    static NamedVolume forget(View view, NamedVolume volume, Set<String> ids) {
        var needed = new HashSet<>(inUse(view, volume));
        volume.newestSnapshot().ifPresent(newest -> needed.add(newest.id()));
        return volume.edit()
                .snapshots(volume.snapshots().stream()
                        .filter(snapshot -> !ids.contains(snapshot.id()) || needed.contains(snapshot.id()))
                        .toList())
                .build();
    }

    /** Returns the snapshots of a volume that are being restored. */
    static List<String> inUse(View view, NamedVolume volume) {
        return view.decided().volumes().all().stream()
                .filter(other -> other.destroyedAt().isEmpty())
                .flatMap(other -> other.source().stream())
                .flatMap(source -> source instanceof VolumeSource.Snapshot from
                                && from.volumeId().equals(volume.id())
                        ? Stream.of(from.snapshotId())
                        : Stream.empty())
                .toList();
    }

    static NamedVolume verified(NamedVolume volume, VolumeChange.Verified result, Instant now) {
        var next = volume.edit()
                .snapshots(volume.snapshots().stream()
                        .map(old -> result.intact().contains(old.id())
                                        || result.damaged().contains(old.id())
                                ? new VolumeSnapshot(
                                        old.id(),
                                        old.generation(),
                                        old.request(),
                                        old.bytes(),
                                        old.frozen(),
                                        Optional.of(now),
                                        result.damaged().contains(old.id()))
                                : old)
                        .toList());
        long found = volume.snapshots().stream()
                .filter(old -> !old.damaged() && result.damaged().contains(old.id()))
                .count();
        if (found > 0) {
            next.event(
                    now,
                    Kind.SNAPSHOT_DAMAGED,
                    "Verification found damage in %d of the snapshots of volume '%s': %s"
                            .formatted(found, volume.name(), VolumeFacts.sentence(result.cause())));
        }
        return next.build();
    }
}
