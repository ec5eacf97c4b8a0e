package io.moorage.engine.volumes;

import io.moorage.api.AgentId;
import io.moorage.api.Disk;
import io.moorage.api.Reservation;
import io.moorage.api.Role;
import io.moorage.api.volume.DataLoss;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.agents.DrainAgentHandler;
import io.moorage.engine.command.agents.MarkAgentGoneHandler;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Guards the data on an agent against an operator's requests to remove the agent. */
public final class AgentRemovals {
    private record RoleLoss(Role role, DataLoss loss) {}

    private AgentRemovals() {}

    /** Without confirmation, as from Mesos' API, the volumes wait for a decision instead of going back to their snapshots. */
    public static Result markGone(View view, Command.MarkAgentGone command, Instant now) {
        var id = command.agentId();
        var result = new MarkAgentGoneHandler().handle(view, command, now);
        if (!(result instanceof Result.Outcome outcome)
                || view.decided().agent(id).filter(AdmittedAgent::gone).isPresent()) {
            return result;
        }
        var held = heldBy(view, id);
        if (command.lose().isEmpty()) {
            var cause = "agent '%s' was marked gone".formatted(VolumeFacts.hostname(view.state(), id));
            return new Result.Draft()
                    .add(outcome)
                    .add(VolumeRequests.store(
                            view,
                            held.stream()
                                    // Only its definition lets a volume start empty.
                                    .filter(volume -> RecoveryPreview.source(view.state(), volume)
                                            .filter(VolumeSource.Empty.class::isInstance)
                                            .isEmpty())
                                    .map(volume -> VolumeRecovery.lose(volume, cause, now))
                                    .toList()))
                    .build();
        }
        var losses = Stream.concat(
                held.stream()
                        .map(volume -> new RoleLoss(
                                volume.role(),
                                latestWrites(volume, RecoveryPreview.source(view.state(), volume), now))),
                unmovable(view, id));
        return guard(view, id, losses, command.lose().get(), command.visibleRoles())
                .orElse(result);
    }

    /** A drain moves the named volumes first, so those are not lost. */
    public static Result drain(View view, Command.DrainAgent command, Instant now) {
        var id = command.agentId();
        var result = new DrainAgentHandler().handle(view, command, now);
        boolean decided = view.decided()
                .agent(id)
                .flatMap(AdmittedAgent::drain)
                .filter(drain -> drain.config().markGone())
                .isPresent();
        return command.lose()
                .filter(any ->
                        result instanceof Result.Outcome && command.config().markGone() && !decided)
                .flatMap(lose -> guard(view, id, unmovable(view, id), lose, command.visibleRoles()))
                .orElse(result);
    }

    /** The losses of roles that the caller may not view are one entry, whose name changes with their number. */
    private static Optional<Result> guard(
            View view, AgentId id, Stream<RoleLoss> all, Set<String> lose, Optional<Set<Role>> visibleRoles) {
        var byVisibility = all.collect(Collectors.partitioningBy(
                loss -> visibleRoles.map(roles -> roles.contains(loss.role())).orElse(true)));
        var losses = new ArrayList<DataLoss>();
        byVisibility.getOrDefault(true, List.of()).forEach(visible -> losses.add(visible.loss()));
        losses.sort(Comparator.comparing(DataLoss::name));
        int hidden = byVisibility.getOrDefault(false, List.of()).size();
        if (hidden > 0) {
            losses.add(new DataLoss(
                    "hidden:" + hidden,
                    "data of roles that you may not view (volumes and kept copies: %d)".formatted(hidden)));
        }
        return Result.Refusal.unlessNamed(
                "mark agent '%s' gone".formatted(VolumeFacts.hostname(view.state(), id)), losses, lose);
    }

    private static List<NamedVolume> heldBy(View view, AgentId id) {
        return view.decided().volumes().on(id).stream()
                .filter(volume -> volume.heldBy(id) && hasLatestWrites(volume))
                .toList();
    }

    /** Returns false if the data is already given up, or is still being restored from a snapshot. */
    static boolean hasLatestWrites(NamedVolume volume) {
        return volume.holder().isPresent()
                && !volume.lost()
                && volume.source()
                        .filter(VolumeSource.Snapshot.class::isInstance)
                        .isEmpty();
    }

    /** Describes the loss of a volume's current copy, which the source replaces. */
    static DataLoss latestWrites(NamedVolume volume, Optional<VolumeSource> source, Instant now) {
        var subject =
                "volume '%s' (role '%s')".formatted(volume.name(), volume.role().value());
        return new DataLoss(
                volume.role().value() + "/" + volume.name(),
                switch (source.orElse(null)) {
                    case null ->
                        "all data of %s, which has no intact snapshot; its workloads wait for 'moor volume recover'"
                                .formatted(subject);
                    case VolumeSource.Snapshot from ->
                        "the writes to %s since snapshot %.8s%s"
                                .formatted(
                                        subject,
                                        from.snapshotId(),
                                        volume.snapshots().stream()
                                                .filter(snapshot ->
                                                        snapshot.id().equals(from.snapshotId()))
                                                .findFirst()
                                                .map(snapshot -> ", which is %s old"
                                                        .formatted(VolumeFacts.age(snapshot.at(), now)))
                                                .orElse(""));
                    case VolumeSource.KeptCopy kept ->
                        "the writes to %s since generation %d".formatted(subject, kept.generation());
                    default -> "all data of %s, which starts again empty".formatted(subject);
                });
    }

    private static Stream<RoleLoss> unmovable(View view, AgentId id) {
        var persistent = view.decided().agent(id).stream()
                .flatMap(agent -> agent.converted().persistentVolumes().special().stream())
                .map(volume -> {
                    var role =
                            volume.kind().reservation().map(Reservation::role).orElse(Role.DEFAULT);
                    var name = volume.kind()
                            .disk()
                            .flatMap(Disk::persistence)
                            .orElseThrow()
                            .id();
                    return new RoleLoss(
                            role,
                            new DataLoss(
                                    role.value() + "/" + name,
                                    "all data of persistent volume '%s' (role '%s')".formatted(name, role.value())));
                });
        return Stream.concat(
                persistent,
                KeptCopy.on(view.state(), id)
                        .filter(KeptCopy::isIrreplaceable)
                        .map(kept -> new RoleLoss(kept.volume().role(), kept.loss())));
    }
}
