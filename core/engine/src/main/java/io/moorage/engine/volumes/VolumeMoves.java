package io.moorage.engine.volumes;

import io.moorage.api.AgentId;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.engine.command.View;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.NamedVolumes;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.Event.Kind;
import io.moorage.link.volume.NamedVolume.State;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts, advances and commits moves. Each method returns the changed records. */
final class VolumeMoves {
    private static final int AT_ONCE_PER_AGENT = 2;
    private static final Duration RETRY_FIRST = Duration.ofSeconds(5);
    private static final Duration RETRY_LONGEST = Duration.ofMinutes(30);

    /** An agent registers again when its description changes. The data has its own connection, so the move can go on. */
    private static final Duration RECONNECT_MAX = Duration.ofSeconds(10);

    /** How long a moved instance that does not become healthy delays the next one. */
    private static final Duration PEER_START_MAX = Duration.ofMinutes(1);

    private VolumeMoves() {}

    static List<NamedVolume> group(ClusterState state, NamedVolume volume) {
        return VolumeFacts.group(state, volume).stream()
                .filter(member -> member.equals(volume) || !member.lost())
                .toList();
    }

    static boolean canStart(ClusterState state, List<NamedVolume> group) {
        return group.stream()
                .allMatch(member -> member.state() == State.READY
                        && member.move().isEmpty()
                        && VolumeFacts.copy(state, member, VolumeCopy.State.CURRENT)
                                .isPresent());
    }

    static List<NamedVolume> start(View view, List<NamedVolume> group, AgentId target, Instant now) {
        var first = group.getFirst();
        return with(
                group,
                new NamedVolume.Move(VolumeFacts.newId(view, now, first.id(), first.events()), target, now, false));
    }

    private static List<NamedVolume> with(List<NamedVolume> members, NamedVolume.Move move) {
        return members.stream()
                .map(member -> member.edit().move(Optional.of(move)).build())
                .toList();
    }

    /** Moves a volume off a draining agent. */
    static List<NamedVolume> evacuate(View view, NamedVolume volume, Instant now) {
        var drain = volume.holder().flatMap(view.decided()::agent).flatMap(AdmittedAgent::drain);
        if (drain.isEmpty()
                || !VolumeFacts.retryDue(
                        volume, Kind.MOVE_FAILED, drain.get().since(), RETRY_FIRST, RETRY_LONGEST, now)) {
            return List.of();
        }
        var group = group(view.state(), volume);
        return startElsewhere(view, group, group, now);
    }

    /** Moves a volume to an agent on which its waiting workloads can start. */
    static List<NamedVolume> followUsers(WaitingUsers waiting, NamedVolume volume) {
        var view = waiting.view();
        return waiting.stranded(volume)
                .filter(wanted -> VolumeFacts.retryDue(
                        volume,
                        Kind.MOVE_FAILED,
                        volume.lastEvent(Kind.MOVED).map(NamedVolume.Event::at).orElse(Instant.MIN),
                        RETRY_FIRST,
                        RETRY_LONGEST,
                        waiting.now()))
                .map(wanted -> startElsewhere(
                        view,
                        group(view.state(), volume).stream()
                                .map(member -> HolderReports.withCurrentUsers(view, member))
                                .toList(),
                        wanted,
                        waiting.now()))
                .orElse(List.of());
    }

    /** Starts a move of the group to an agent that suits the users in {@code wanted}. */
    private static List<NamedVolume> startElsewhere(
            View view, List<NamedVolume> group, List<NamedVolume> wanted, Instant now) {
        var volume = group.getFirst();
        long running = view.decided().volumes().on(volume.holder().orElseThrow()).stream()
                .flatMap(other -> other.move().stream())
                .distinct()
                .count();
        if (running >= AT_ONCE_PER_AGENT || !canStart(view.state(), group)) {
            return List.of();
        }
        var placement = new VolumePlacement(view.state(), view.config(), wanted);
        var failure = volume.lastEvent(Kind.MOVE_FAILED)
                .map(NamedVolume.Event::message)
                .orElse("");
        return placement
                .choose(agent -> !failure.startsWith(failurePrefix(view, volume, agent.id())))
                .target()
                .or(() -> failure.isEmpty()
                        ? Optional.empty()
                        : placement.choose(agent -> true).target())
                .map(target -> start(view, group, target, now))
                .orElse(List.of());
    }

    static List<NamedVolume> advance(View view, NamedVolume volume, MoveStops stops, Instant now) {
        if (volume.move().isEmpty()) {
            return evacuate(view, volume, now);
        }
        var move = volume.move().get();
        var members = members(view, volume);
        var source = VolumeFacts.holder(view.state(), volume).flatMap(LiveAgent::volumes);
        var target = view.agent(move.target()).filter(LiveAgent::connected).flatMap(LiveAgent::volumes);
        if (source.isEmpty() || target.isEmpty()) {
            boolean mayReturn = NamedVolumes.agentsOf(volume).stream()
                    .allMatch(id -> view.agent(id)
                            .filter(agent -> agent.disconnectedAt()
                                    .filter(at -> VolumeFacts.elapsed(RECONNECT_MAX, at, now))
                                    .isEmpty())
                            .isPresent());
            return mayReturn
                    ? List.of()
                    : fail(view, volume, "an agent lost its connection to the leading master", now);
        }
        if (view.state().whyNotOffered(move.target()).isPresent()) {
            return fail(view, volume, "that agent was taken out of service", now);
        }
        var sent = transfers(members, source.get(), 0, VolumeCopy.State.CURRENT, move);
        var received = transfers(members, target.get(), 1, VolumeCopy.State.INCOMING, move);
        if (move.last() && allAre(received, members, VolumeCopy.Phase.RECEIVED)) {
            return members.stream()
                    .map(member -> commit(view, member, move, now))
                    .toList();
        }
        var cause = Stream.concat(received.stream(), sent.stream())
                .filter(transfer -> transfer.phase() == VolumeCopy.Phase.FAILED)
                .map(VolumeCopy.Transfer::error)
                .findFirst()
                .or(() -> members.stream().filter(NamedVolume::lost).findFirst().map(lost -> "its data is missing"));
        if (cause.isPresent()) {
            return fail(view, volume, cause.get(), now);
        }
        if (move.last() || !allAre(sent, members, VolumeCopy.Phase.COPIED_AHEAD) || waitsForPeer(view, members, now)) {
            return List.of();
        }
        // Copying ahead takes long, so check again that the tasks can start before they are stopped.
        var obstacle = members.stream().allMatch(member -> members.containsAll(group(view.state(), member)))
                ? new VolumePlacement(view.state(), view.config(), members).problem(move.target())
                : Optional.of("a task now mounts it together with another volume");
        if (obstacle.isPresent()) {
            return fail(view, volume, obstacle.get(), now);
        }
        return stops.mayStop(view, members, now)
                ? with(members, new NamedVolume.Move(move.id(), move.target(), move.startedAt(), true))
                : List.of();
    }

    /** Moves stop the instances of a workload one at a time, so that a drain does not cost it its quorum. */
    private static boolean waitsForPeer(View view, List<NamedVolume> members, Instant now) {
        var users = members.stream()
                .filter(member ->
                        VolumeFacts.tasks(view.state(), member).findAny().isPresent())
                .flatMap(member -> member.users().stream())
                .toList();
        return view.decided().volumes().of(members.getFirst().role()).values().stream()
                .filter(other -> !members.contains(other) && isStoppedByMove(view, other, now))
                .flatMap(other -> other.users().stream())
                .anyMatch(peer -> users.stream()
                        .anyMatch(user ->
                                user.is(peer.frameworkId(), peer.placement().workload())));
    }

    private static boolean isStoppedByMove(View view, NamedVolume volume, Instant now) {
        return volume.state() == State.MOVING
                || (volume.lastEvent(Kind.MOVED)
                                .filter(moved -> !VolumeFacts.elapsed(PEER_START_MAX, moved.at(), now))
                                .isPresent()
                        && VolumeFacts.tasks(view.state(), volume)
                                .noneMatch(task -> task.latest() == TaskState.TASK_RUNNING
                                        && task.status()
                                                .flatMap(TaskStatus::healthy)
                                                .orElse(task.info()
                                                        .healthCheck()
                                                        .isEmpty())));
    }

    private static List<NamedVolume> members(View view, NamedVolume volume) {
        return view.decided().volumes().on(volume.holder().orElseThrow()).stream()
                .filter(other -> other.move().equals(volume.move()))
                .toList();
    }

    private static List<VolumeCopy.Transfer> transfers(
            List<NamedVolume> members,
            AgentVolumes reported,
            int generationsAhead,
            VolumeCopy.State state,
            NamedVolume.Move move) {
        return members.stream()
                .flatMap(member -> reported
                        .find(member.id(), member.generation() + generationsAhead, state)
                        .flatMap(VolumeCopy::transfer)
                        .stream())
                .filter(transfer -> transfer.moveId().equals(move.id()))
                .toList();
    }

    private static boolean allAre(
            List<VolumeCopy.Transfer> transfers, List<NamedVolume> members, VolumeCopy.Phase phase) {
        return transfers.stream().filter(transfer -> transfer.phase() == phase).count() == members.size();
    }

    private static NamedVolume commit(View view, NamedVolume volume, NamedVolume.Move move, Instant now) {
        return volume.edit()
                .generation(volume.generation() + 1)
                .holder(Optional.of(move.target()))
                .source(Optional.of(new VolumeSource.Moved(move.id())))
                .move(Optional.empty())
                .lost(false)
                .enforcedLease(volume.settings().lease())
                .event(
                        now,
                        Kind.MOVED,
                        "Volume '%s' moved from agent '%s' to '%s'."
                                .formatted(
                                        volume.name(),
                                        VolumeFacts.hostname(
                                                view.state(), volume.holder().orElseThrow()),
                                        VolumeFacts.hostname(view.state(), move.target())))
                .build();
    }

    /** Ends the attempt for all its volumes, which lets the source run their tasks again. */
    static List<NamedVolume> fail(View view, NamedVolume volume, String cause, Instant now) {
        var target = volume.move().orElseThrow().target();
        return members(view, volume).stream()
                .map(member -> member.edit()
                        .move(Optional.empty())
                        .event(
                                now,
                                Kind.MOVE_FAILED,
                                failurePrefix(view, member, target) + VolumeFacts.sentence(cause)
                                        + " It stays where it is.")
                        .build())
                .toList();
    }

    private static String failurePrefix(View view, NamedVolume volume, AgentId target) {
        return "Cannot move volume '%s' to agent '%s': "
                .formatted(volume.name(), VolumeFacts.hostname(view.state(), target));
    }
}
