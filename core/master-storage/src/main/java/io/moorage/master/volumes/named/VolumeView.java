package io.moorage.master.volumes.named;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.VolumeMount;
import io.moorage.api.volume.VolumeClaim;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.engine.state.DrainInfo;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.Sight;
import io.moorage.engine.volumes.KeptCopy;
import io.moorage.engine.volumes.RecoveryPreview;
import io.moorage.engine.volumes.VolumeClaims;
import io.moorage.engine.volumes.VolumeFacts;
import io.moorage.engine.volumes.VolumePlacement;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeSnapshot;
import io.moorage.link.volume.VolumeSource;
import io.moorage.protocol.api.NamedVolumeApi.KeptVolumeCopy;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeDetail;
import io.moorage.protocol.api.NamedVolumeApi.NamedVolumeRow;
import io.moorage.protocol.api.NamedVolumeApi.SnapshotRow;
import io.moorage.protocol.api.NamedVolumeApi.VolumeEvent;
import io.moorage.protocol.api.NamedVolumeApi.VolumeMove;
import io.moorage.protocol.api.NamedVolumeApi.VolumeProtection;
import io.moorage.protocol.api.NamedVolumeApi.VolumeUser;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Joins the records of named volumes with the agents' reports, for one caller and one request. */
final class VolumeView {
    private final ClusterState state;
    private final Sight sight;
    private final VolumeViews views;
    private final Map<AgentId, List<VolumePlacement.Step>> drainPlans = new HashMap<>();
    private final Map<String, List<Located>> copies = new HashMap<>();

    private record Located(AgentId agent, VolumeCopy copy) {
        boolean isCurrentOf(NamedVolume volume) {
            return volume.heldBy(agent)
                    && copy.generation() == volume.generation()
                    && copy.state() == VolumeCopy.State.CURRENT;
        }
    }

    /** Takes the unfiltered state. */
    VolumeView(VolumeViews views, ClusterState state, Sight sight) {
        this.state = state;
        this.sight = sight;
        this.views = views;
        if (!state.decided().volumes().all().isEmpty()) {
            for (var agent : state.agents()) {
                for (var copy : agent.volumes().orElse(AgentVolumes.NONE).copies()) {
                    copies.computeIfAbsent(copy.volume().id(), id -> new ArrayList<>())
                            .add(new Located(agent.id(), copy));
                }
            }
        }
    }

    /** Returns the volumes that the caller may see, including destroyed ones. */
    List<NamedVolumeRow> rows() {
        return state.decided().volumes().all().stream()
                .filter(volume -> sight.role(volume.role()))
                .map(this::row)
                .toList();
    }

    NamedVolumeDetail detail(NamedVolume volume, List<String> allowed) {
        var source = volume.destroyedAt().isPresent()
                ? Optional.<VolumeSource>empty()
                : RecoveryPreview.source(state, volume);
        return new NamedVolumeDetail(
                row(volume),
                volume.snapshots().stream().map(VolumeView::row).toList(),
                volume.events().stream()
                        .map(event -> new VolumeEvent(
                                event.number(), event.at(), event.kind().name(), event.message()))
                        .toList(),
                keptCopies(volume),
                volume.snapshots().stream()
                        .filter(snapshot ->
                                source.equals(Optional.of(new VolumeSource.Snapshot(volume.id(), snapshot.id()))))
                        .findFirst()
                        .map(VolumeView::row),
                source.filter(VolumeSource.Empty.class::isInstance).isPresent(),
                volume.destroyedAt().isEmpty()
                        && (!volume.claims().isEmpty()
                                || VolumeFacts.mounts(state, volume).findAny().isPresent()),
                allowed);
    }

    NamedVolumeRow row(NamedVolume volume) {
        var copy = current(volume);
        var settings = volume.settings();
        var current = VolumeClaims.workloads(state, volume);
        return new NamedVolumeRow(
                volume.id(),
                volume.name(),
                volume.role().value(),
                volume.state().name(),
                unreachable(volume) ? "unreachable" : volume.state().name().toLowerCase(Locale.ROOT),
                activity(volume),
                volume.holder().map(AgentId::value),
                volume.holder().map(this::hostname),
                volume.generation(),
                volume.sizeMib(),
                copy.map(VolumeCopy::usedBytes),
                copy.filter(VolumeCopy::enforced).isPresent(),
                volume.move()
                        .map(move -> new VolumeMove(
                                move.target().value(),
                                hostname(move.target()),
                                move.startedAt(),
                                move.last(),
                                copy.flatMap(VolumeCopy::transfer)
                                        .filter(transfer -> transfer.moveId().equals(move.id()))
                                        .map(VolumeCopy.Transfer::bytes)
                                        .orElse(0L))),
                volume.snapshotRequest().isPresent(),
                volume.snapshotRequest().map(NamedVolume.SnapshotRequest::at),
                volume.newestSnapshot().map(VolumeView::row),
                new VolumeProtection(
                        settings.snapshotEvery(),
                        settings.snapshotsKept(),
                        settings.freezeMax(),
                        !settings.before().isEmpty() || !settings.after().isEmpty(),
                        settings.lease(),
                        settings.emptyIfLost()),
                volume.writers().orElse(VolumeClaim.Writers.ONE).name().toLowerCase(Locale.ROOT),
                workloads(volume, current.stream()),
                workloads(
                        volume,
                        volume.users().stream()
                                .map(user -> Map.entry(
                                        user.frameworkId(), user.placement().workload()))
                                .filter(user -> !current.contains(user))
                                .distinct()),
                new VolumeProblems(this, volume).find(),
                volume.createdAt(),
                volume.destroyedAt().map(at -> at.plus(NamedVolume.RETENTION)));
    }

    static SnapshotRow row(VolumeSnapshot snapshot) {
        return new SnapshotRow(
                snapshot.id(),
                snapshot.at(),
                snapshot.generation(),
                snapshot.request().automatic(),
                snapshot.bytes(),
                snapshot.frozen(),
                snapshot.verifiedAt(),
                snapshot.damaged());
    }

    private List<VolumeUser> workloads(NamedVolume volume, Stream<Map.Entry<FrameworkId, String>> all) {
        return all.filter(workload -> sight.tasksInRole(state, workload.getKey(), volume.role()))
                .map(workload -> new VolumeUser(
                        workload.getValue(),
                        state.decided()
                                .framework(workload.getKey())
                                .flatMap(DecidedFramework::plugin)
                                .map(PluginId::value)))
                .toList();
    }

    private Optional<String> activity(NamedVolume volume) {
        if (unreachable(volume)) {
            return Optional.of("waiting for agent '%s' to reconnect".formatted(holder(volume)));
        }
        var target = volume.move().map(move -> hostname(move.target()));
        return switch (volume.state()) {
            case UNPLACED -> Optional.of("waiting for the first task that mounts it");
            case READY ->
                target.map("copying to agent '%s' while its tasks run"::formatted)
                        .or(() -> volume.snapshotRequest().map(any -> "taking a snapshot"));
            case MOVING ->
                Optional.of("sending the last changes to agent '%s' with its tasks stopped"
                        .formatted(target.orElseGet(() -> holder(volume))));
            case RESTORING -> Optional.of(restoring(volume));
            case LOST, DESTROYED -> Optional.empty();
        };
    }

    private String restoring(NamedVolume volume) {
        if (state.live()
                .epoch()
                .filter(epoch -> volume.isPlaceholder(epoch.clusterId()))
                .isPresent()) {
            return "waiting for the store, which may have it from before the restore of the masters; 'moor volume create' starts it empty";
        }
        if (volume.unconfirmed()) {
            return "waiting to be compared with the store, because the masters were restored";
        }
        if (volume.holder().isEmpty()) {
            return "waiting for an agent with room";
        }
        return volume.fencedUntil()
                .map(at -> "waiting until %s for the previous agent's lease to expire"
                        .formatted(at.truncatedTo(ChronoUnit.SECONDS)))
                .orElseGet(() -> "being restored on agent '%s'".formatted(holder(volume)));
    }

    boolean hasStore() {
        return views.hasStore();
    }

    List<VolumePlacement.Step> drainPlan(AgentId agent) {
        return drainPlans.computeIfAbsent(agent, id -> VolumePlacement.plan(state, views.config(), id));
    }

    Optional<DrainInfo> drain(NamedVolume volume) {
        return volume.holder().flatMap(state.decided()::agent).flatMap(AdmittedAgent::drain);
    }

    /** Returns why the volume cannot leave its agent, which may be the last failure during a drain. */
    Optional<String> drainObstacle(NamedVolume volume) {
        if (unreachable(volume)) {
            return Optional.of("its agent is disconnected.");
        }
        return volume.holder().stream()
                .flatMap(agent -> drainPlan(agent).stream())
                .filter(step -> step.target().isEmpty()
                        && step.volumes().stream()
                                .anyMatch(member -> member.id().equals(volume.id())))
                .map(step -> step.obstacle() + ".")
                .findFirst()
                .or(() -> drain(volume)
                        .filter(any -> volume.move().isEmpty())
                        .flatMap(drain -> volume.lastEvent(NamedVolume.Event.Kind.MOVE_FAILED)
                                .filter(event -> event.at().isAfter(drain.since())))
                        .map(NamedVolume.Event::message));
    }

    boolean unreachable(NamedVolume volume) {
        return !volume.lost()
                && volume.destroyedAt().isEmpty()
                && volume.holder()
                        .filter(agent ->
                                state.agent(agent).filter(LiveAgent::connected).isEmpty())
                        .isPresent();
    }

    Optional<VolumeCopy> current(NamedVolume volume) {
        return copies(volume)
                .filter(found -> found.isCurrentOf(volume))
                .map(Located::copy)
                .findFirst();
    }

    /** Returns a running task's mount whose size, or staging space for snapshots, did not fit at its launch. */
    Optional<VolumeMount> unmetMount(NamedVolume volume) {
        // Such a launch leaves a warning, so most volumes need no search through their agent's tasks.
        return volume.lastEvent(NamedVolume.Event.Kind.WARNING).stream()
                .flatMap(any -> VolumeFacts.mounts(state, volume))
                .filter(mount -> mount.sizeMib() > volume.sizeMib()
                        || mount.settings().orElse(volume.settings()).diskMib(1, false)
                                > volume.settings().diskMib(1, false))
                .findFirst();
    }

    Optional<String> restoreError(NamedVolume volume) {
        return copies(volume)
                .filter(found -> volume.heldBy(found.agent()) && found.copy().generation() == volume.generation())
                .flatMap(found -> found.copy().transfer().stream())
                .filter(transfer -> transfer.phase() == VolumeCopy.Phase.FAILED)
                .map(VolumeCopy.Transfer::error)
                .findFirst();
    }

    /** Includes the copy of a lost volume on a host that has returned as a new agent. */
    List<KeptVolumeCopy> keptCopies(NamedVolume volume) {
        return copies(volume)
                .filter(found -> KeptCopy.isKept(volume, found.copy()))
                .map(found -> new KeptVolumeCopy(
                        found.agent().value(),
                        hostname(found.agent()),
                        found.copy().generation(),
                        found.copy().since(),
                        found.copy().usedBytes(),
                        volume.destroyedAt().isEmpty()
                                && found.copy()
                                        .volume()
                                        .move()
                                        .filter(NamedVolume.Move::last)
                                        .isEmpty()))
                .toList();
    }

    private Stream<Located> copies(NamedVolume volume) {
        return copies.getOrDefault(volume.id(), List.of()).stream();
    }

    String holder(NamedVolume volume) {
        return volume.holder().map(this::hostname).orElse("");
    }

    String hostname(AgentId id) {
        return state.decided().agent(id).map(AdmittedAgent::hostname).orElse(id.value());
    }
}
