package io.moorage.engine.turn;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.VolumeSettings;
import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.api.scheduler.SchedulerEvent.VolumesChanged;
import io.moorage.api.volume.VolumeClaim;
import io.moorage.api.volume.VolumeWriters;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.volumes.VolumeClaims;
import io.moorage.link.volume.NamedVolume;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Sends the frameworks that opted in the named volumes of their roles. Of other volumes they get only the claims, with which they check
 * the first definition of a role. In a cluster without volumes, it sends nothing.
 */
final class VolumeFeed {
    private final Set<String> touched = new LinkedHashSet<>();

    /** For each framework that has subscribed or changed, the roles whose volumes it knows. */
    private final Map<FrameworkId, List<Role>> knownRoles = new HashMap<>();

    /** The volumes whose claims or setting {@code writers} have changed. */
    private final Set<String> reclaimed = new LinkedHashSet<>();

    /** The frameworks that have subscribed, and so know no volume. */
    private final Set<FrameworkId> started = new HashSet<>();

    void follow(ClusterState before, Change change) {
        var volumes = before.decided().volumes();
        if (change instanceof DurableChange.VolumeSet set) {
            touched.add(set.volume().id());
            if (!volumes.find(set.volume().id()).flatMap(VolumeFeed::claims).equals(claims(set.volume()))) {
                reclaimed.add(set.volume().id());
            }
        } else if (!volumes.byId().isEmpty()) {
            switch (change) {
                case LiveChange.FrameworkConnected c -> {
                    knownRoles.put(c.frameworkId(), List.of());
                    started.add(c.frameworkId());
                }
                case LiveChange.FrameworkUpdated c ->
                    knownRoles.putIfAbsent(
                            c.frameworkId(),
                            before.live()
                                    .framework(c.frameworkId())
                                    .map(VolumeFeed::followedRoles)
                                    .orElse(List.of()));
                case LiveChange.AgentConnected c -> touch(volumes.on(c.agentId()));
                case LiveChange.AgentDisconnected c -> touch(volumes.on(c.agentId()));
                case LiveChange.AgentRemoved c -> touch(volumes.on(c.agentId()));
                case LiveChange.TasksLaunched c -> c.tasks().forEach(this::touch);
                case LiveChange.TaskUpdated c when c.latest().terminal() -> touch(before, c.agentId(), c.task());
                case LiveChange.TaskForgotten c -> touch(before, c.agentId(), c.task());
                default -> {}
            }
        }
    }

    private void touch(Collection<NamedVolume> volumes) {
        volumes.forEach(volume -> touched.add(volume.id()));
    }

    private void touch(ClusterState state, AgentId agentId, TaskKey key) {
        state.agent(agentId)
                .map(agent -> agent.tasks().get(key))
                .filter(task -> !task.latest().terminal())
                .ifPresent(task -> touch(task.info()));
    }

    private void touch(TaskInfo task) {
        for (var mount : task.volumes()) {
            if (!mount.readOnly()) {
                mount.binding().ifPresent(binding -> touched.add(binding.volumeId()));
            }
        }
    }

    private static List<Role> followedRoles(LiveFramework framework) {
        return ClusterVolume.requestedBy(framework.info()) ? framework.info().roles() : List.of();
    }

    /** Returns the events for the changes since the last call. */
    Result.Outcome settle(View view) {
        if (touched.isEmpty() && knownRoles.isEmpty()) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        view.connectedFrameworks().forEach(framework -> {
            if (ClusterVolume.requestedBy(framework.info())) {
                send(view, draft, framework);
            }
        });
        touched.clear();
        reclaimed.clear();
        started.clear();
        knownRoles.clear();
        return draft.build();
    }

    private void send(View view, Result.Draft draft, LiveFramework framework) {
        var volumes = view.decided().volumes();
        var roles = new LinkedHashSet<>(framework.info().roles());
        var known = new LinkedHashSet<>(
                knownRoles.getOrDefault(framework.id(), framework.info().roles()));
        var changed = touched.stream()
                .flatMap(id -> volumes.find(id).stream())
                .filter(volume -> known.contains(volume.role()));
        var joinedOrLeft = Stream.concat(roles.stream(), known.stream())
                .filter(role -> roles.contains(role) != known.contains(role))
                .flatMap(role -> volumes.of(role).values().stream());
        var claimed = started.contains(framework.id())
                ? volumes.all().stream().filter(volume -> claims(volume).isPresent())
                : reclaimed.stream().flatMap(id -> volumes.find(id).stream());
        var foreign = claimed.filter(volume -> !roles.contains(volume.role()) && !known.contains(volume.role()));
        var due =
                Stream.of(changed, joinedOrLeft, foreign).flatMap(some -> some).toList();
        for (int from = 0; from < due.size(); from += VolumesChanged.VOLUMES_MAX) {
            var present = new ArrayList<ClusterVolume>();
            var removed = new ArrayList<String>();
            for (var volume : due.subList(from, Math.min(due.size(), from + VolumesChanged.VOLUMES_MAX))) {
                if (roles.contains(volume.role()) && volume.destroyedAt().isEmpty()) {
                    present.add(describe(view, volume));
                } else {
                    claims(volume)
                            .ifPresentOrElse(
                                    claims -> present.add(outline(volume, claims)), () -> removed.add(volume.id()));
                }
            }
            Outbox.send(draft, framework, new VolumesChanged(present, removed));
        }
    }

    /**
     * Returns what can decide on a definition: the claims that last, and the setting. It is empty for a volume that admits any one writer,
     * except in {@code stateful}, because a volume there decides the role of a service that names none.
     */
    private static Optional<VolumeWriters> claims(NamedVolume volume) {
        boolean many = volume.writers().equals(Optional.of(VolumeClaim.Writers.MANY));
        var lasting = volume.claims().stream()
                .map(NamedVolume.Claim::claim)
                .filter(claim -> claim.writes() && !claim.finite())
                .toList();
        return Optional.of(new VolumeWriters(many, lasting, List.of()))
                .filter(any -> volume.destroyedAt().isEmpty()
                        && (many || !lasting.isEmpty() || volume.role().value().equals("stateful")));
    }

    private static ClusterVolume outline(NamedVolume volume, VolumeWriters claims) {
        return new ClusterVolume(
                volume.id(),
                volume.role(),
                volume.name(),
                ClusterVolume.State.UNPLACED,
                Optional.empty(),
                volume.sizeMib(),
                VolumeSettings.DEFAULT,
                List.of(),
                claims);
    }

    private static ClusterVolume describe(View view, NamedVolume volume) {
        var state = switch (volume.state()) {
            case UNPLACED -> ClusterVolume.State.UNPLACED;
            case READY -> ClusterVolume.State.READY;
            case MOVING -> ClusterVolume.State.MOVING;
            case RESTORING -> ClusterVolume.State.RESTORING;
            case LOST, DESTROYED -> ClusterVolume.State.LOST;
        };
        var holder = volume.holder()
                .map(id -> new ClusterVolume.Holder(
                        id,
                        view.decided().agent(id).map(AdmittedAgent::hostname).orElse(""),
                        view.agent(id).filter(LiveAgent::connected).isPresent()));
        var events = volume.events().stream()
                .map(event -> new ClusterVolume.Event(
                        event.number(), event.at(), event.kind().name(), event.message()))
                .toList();
        return new ClusterVolume(
                volume.id(),
                volume.role(),
                volume.name(),
                state,
                holder,
                volume.sizeMib(),
                volume.settings(),
                events,
                VolumeClaims.rule(view.state(), volume));
    }
}
