package io.moorage.master.volumes.named;

import io.moorage.api.Role;
import io.moorage.api.VolumeMount;
import io.moorage.engine.volumes.KeptCopy;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.Event;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeSnapshot;
import io.moorage.protocol.api.NamedVolumeApi.KeptVolumeCopy;
import io.moorage.protocol.api.NamedVolumeApi.VolumeProblem;
import io.moorage.workload.format.Units;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds what needs a person's attention in one volume. Each problem ends by itself once its cause is fixed. */
final class VolumeProblems {
    private static final int NEARLY_FULL_PERCENT = 90;

    private final VolumeView view;
    private final NamedVolume volume;

    private final List<VolumeProblem> found = new ArrayList<>();

    VolumeProblems(VolumeView view, NamedVolume volume) {
        this.view = view;
        this.volume = volume;
    }

    List<VolumeProblem> find() {
        if (volume.destroyedAt().isPresent()) {
            return found;
        }
        if (volume.lost()) {
            add("lost", true, "is lost", "Its workloads wait. %s To continue, run %s.".formatted(newest(), recover()));
        } else if (view.unreachable(volume)) {
            add(
                    "unreachable",
                    false,
                    "is on a disconnected agent",
                    "%s %s"
                            .formatted(
                                    newest(),
                                    volume.enforcedLease().isZero()
                                                    || (volume.newestSnapshot().isEmpty()
                                                            && !volume.settings()
                                                                    .emptyIfLost())
                                            ? "If agent '%s' will not return, run %s."
                                                    .formatted(view.holder(volume), recover())
                                            : "It recovers on another agent when its lease expires, except during maintenance or after a restore of the masters."));
        } else if (volume.state() == NamedVolume.State.RESTORING) {
            restore();
        } else if (volume.holder().isPresent()) {
            view.drain(volume)
                    .flatMap(any -> view.drainObstacle(volume))
                    .ifPresent(cause -> add(
                            "drain",
                            false,
                            "blocks a drain",
                            "It cannot leave agent '%s': %s The master keeps trying."
                                    .formatted(view.holder(volume), cause)));
            view.current(volume).ifPresent(this::size);
            view.unmetMount(volume).ifPresent(this::unmet);
        }
        snapshots();
        damage();
        keptCopies();
        return found;
    }

    private void restore() {
        view.restoreError(volume)
                .or(() -> Optional.of(
                                "No agent has room for it and suits its workloads. Add an agent, or free disk on one.")
                        .filter(any -> volume.holder().isEmpty() && !volume.unconfirmed()))
                .ifPresent(cause -> add("restore", true, "cannot be restored", cause));
    }

    private void snapshots() {
        if (volume.lost() || volume.settings().snapshotEvery().isZero()) {
            return;
        }
        if (!view.hasStore()) {
            add(
                    "no-store",
                    false,
                    "gets no snapshots",
                    "The masters have no store, so its data is lost with its host. Install a store's plugin on them, or set 'snapshots: off'.");
            return;
        }
        var last = volume.snapshots().isEmpty()
                ? Instant.MIN
                : volume.snapshots().getLast().at();
        Function<Event.Kind, Optional<Event>> sinceLast =
                kind -> volume.lastEvent(kind).filter(event -> event.at().isAfter(last));
        sinceLast
                .apply(Event.Kind.SNAPSHOT_FAILED)
                .ifPresentOrElse(
                        failure -> add("snapshot", false, "has a failed snapshot", failure.message() + " " + newest()),
                        () -> sinceLast
                                .apply(Event.Kind.SNAPSHOT_LATE)
                                // A slow snapshot is dated before the event that reported it late.
                                .filter(late -> late.at()
                                                .isAfter(last.plus(
                                                        volume.settings().snapshotEvery()))
                                        || sinceLast.apply(Event.Kind.RECOVERED).isPresent())
                                .ifPresent(late -> add(
                                        "snapshot",
                                        false,
                                        "has a late snapshot",
                                        "%s To start another, run %s.".formatted(newest(), command("snapshot", "")))));
    }

    private void size(VolumeCopy copy) {
        long percent = (long) (100.0 * copy.usedBytes() / (volume.sizeMib() << 20));
        if (percent >= NEARLY_FULL_PERCENT) {
            add(
                    "full",
                    copy.enforced() && percent >= 100,
                    copy.usedBytes() > volume.sizeMib() << 20 ? "is over its size" : "is nearly full",
                    "It uses %d%% of %s. %s Delete files, or run %s."
                            .formatted(
                                    percent,
                                    Units.size((double) volume.sizeMib()),
                                    copy.enforced()
                                            ? "Writes beyond that fail."
                                            : "Beyond that, snapshots and moves may lack room.",
                                    command("resize", " --size SIZE")));
        }
        if (!copy.warning().isEmpty()) {
            add("too-large", false, "may be too large for snapshots on its agent", copy.warning());
        }
    }

    private void unmet(VolumeMount mount) {
        add(
                "no-room",
                false,
                mount.sizeMib() > volume.sizeMib()
                        ? "has not grown to " + Units.size((double) mount.sizeMib())
                        : "keeps its earlier snapshot settings",
                "For the cause, run %s. Make room or move the volume, and then restart its workload."
                        .formatted(command("describe", "")));
    }

    private void damage() {
        long damaged =
                volume.snapshots().stream().filter(VolumeSnapshot::damaged).count();
        if (damaged > 0) {
            add(
                    "damaged",
                    volume.newestSnapshot().isEmpty(),
                    "has damaged snapshots",
                    "%d of %d failed verification. %s Have the store checked, and run %s."
                            .formatted(damaged, volume.snapshots().size(), newest(), command("snapshot", "")));
        }
    }

    private void keptCopies() {
        var diverged = view.keptCopies(volume).stream()
                .filter(KeptVolumeCopy::diverged)
                .toList();
        diverged.stream()
                .max(Comparator.comparingLong(KeptVolumeCopy::generation))
                .ifPresent(copy -> {
                    var flags = KeptCopy.flags(copy.agentId(), copy.generation());
                    add(
                            "kept-copy",
                            false,
                            diverged.size() == 1 ? "has a kept copy" : "has %d kept copies".formatted(diverged.size()),
                            "Agent '%s' has generation %d, which may have writes that no snapshot has. To go back to it, run %s. Otherwise run %s."
                                    .formatted(
                                            copy.hostname(),
                                            copy.generation(),
                                            command("recover", flags + (volume.lost() ? "" : " --force")),
                                            command("delete", flags)));
                });
    }

    private String newest() {
        return volume.newestSnapshot()
                .map(snapshot -> "Its newest intact snapshot is from %s."
                        .formatted(snapshot.at().truncatedTo(ChronoUnit.SECONDS)))
                .orElse("It has no intact snapshot.");
    }

    private String recover() {
        return command("recover", volume.newestSnapshot().isPresent() ? "" : " --empty");
    }

    private String command(String action, String flags) {
        return "'moor volume %s %s%s%s'"
                .formatted(
                        action,
                        volume.name(),
                        volume.role().equals(Role.DEFAULT)
                                ? ""
                                : " --role " + volume.role().value(),
                        flags);
    }

    private void add(String kind, boolean critical, String condition, String message) {
        found.add(new VolumeProblem(
                kind,
                critical,
                "Volume '%s' of role '%s' %s"
                        .formatted(volume.name(), volume.role().value(), condition),
                message));
    }
}
