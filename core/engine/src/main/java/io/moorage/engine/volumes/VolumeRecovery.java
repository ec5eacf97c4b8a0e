package io.moorage.engine.volumes;

import io.moorage.api.AgentId;
import io.moorage.api.Role;
import io.moorage.engine.command.View;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.NamedVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.Event.Kind;
import io.moorage.link.volume.NamedVolumeBuilder;
import io.moorage.link.volume.VolumeCopy;
import io.moorage.link.volume.VolumeSnapshot;
import io.moorage.link.volume.VolumeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Detects lost volumes, starts new generations, and keeps the leader's side of leases. */
final class VolumeRecovery {
    private static final Duration LEASE_MARGIN = Duration.ofSeconds(5);

    /** The last time at which each agent's leases may have been renewed. */
    private final Map<AgentId, Instant> renewed = new HashMap<>();

    private final Map<AgentId, Instant> connectedSince = new HashMap<>();
    private Instant countedFrom = Instant.EPOCH;

    /** Restarts all waits, because this leader cannot know how much time has really passed. */
    List<NamedVolume> restart(NamedVolumes volumes, Instant now) {
        countedFrom = now;
        renewed.clear();
        connectedSince.clear();
        return volumes.all().stream()
                .filter(volume -> volume.fencedUntil().isPresent())
                .map(volume -> volume.edit()
                        .fencedUntil(Optional.of(expiry(volume, now)))
                        .build())
                .toList();
    }

    void connected(AgentId id, Instant now) {
        connectedSince.put(id, now);
    }

    void renewed(AgentId id, Instant now) {
        renewed.put(id, now);
    }

    void forgetUnknownAgents(Decided decided) {
        renewed.keySet().retainAll(decided.agents().keySet());
        connectedSince.keySet().retainAll(decided.agents().keySet());
    }

    /** The margin covers the time to kill the tasks, and clocks that run at different speeds. */
    static Instant expiry(NamedVolume volume, Instant renewedAt) {
        return renewedAt
                .plus(volume.enforcedLease())
                .plus(volume.enforcedLease().dividedBy(20))
                .plus(LEASE_MARGIN);
    }

    private Instant expiry(NamedVolume volume) {
        return expiry(volume, volume.holder().map(renewed::get).orElse(countedFrom));
    }

    /** Returns the records that the next step changes. */
    List<NamedVolume> advance(View view, NamedVolume volume, Instant now) {
        if (volume.fencedUntil().filter(until -> !now.isBefore(until)).isPresent()) {
            return List.of(volume.edit()
                    .fencedUntil(Optional.empty())
                    .enforcedLease(volume.settings().lease())
                    .build());
        }
        var newer = newerData(view, volume, now);
        if (!newer.isEmpty()) {
            return newer;
        }
        if (volume.holder().isEmpty()) {
            return isRestoring(volume) ? place(view, volume, now) : List.of();
        }
        if (VolumeFacts.holder(view.state(), volume).isPresent() || VolumeFacts.anyUnconfirmed(view.state(), volume)) {
            return List.of();
        }
        var agent = view.decided().agent(volume.holder().get());
        if (isRestoring(volume)
                && agent.filter(known -> known.standing() == AdmittedAgent.Standing.ADMITTED)
                        .isEmpty()) {
            // No task has used this generation, so another agent can start over. After a recovery in place, the
            // holder may still run the previous one.
            return List.of(fenced(volume, now)
                    .generation(volume.generation() + 1)
                    .holder(Optional.empty())
                    .build());
        }
        if (!volume.lost() && agent.map(AdmittedAgent::gone).orElse(true)) {
            return holderGone(
                    view, volume, agent.filter(AdmittedAgent::markedGone).isPresent(), now);
        }
        return recoversByItself(view, volume, now)
                ? fromSnapshots(view, VolumeFacts.group(view.state(), volume), now)
                : List.of();
    }

    /** Until a task writes to a recovered volume, its last holder's copy or an intact snapshot can still replace the source. */
    private List<NamedVolume> newerData(View view, NamedVolume volume, Instant now) {
        if (volume.recovery().isEmpty() || volume.move().isPresent()) {
            return List.of();
        }
        var group = VolumeFacts.group(view.state(), volume).stream()
                .filter(member -> member.recovery().isPresent())
                .toList();
        var returned = group.stream()
                .flatMap(member -> backToLastHolder(view, member, now).stream())
                .toList();
        if (returned.size() == group.size()) {
            return returned;
        }
        if (damagedSource(view, volume).isEmpty()) {
            return List.of();
        }
        boolean hasSource = defaultSource(volume, group).isPresent();
        if (hasSource && haveCommonSnapshot(group)) {
            // The agent is not at fault, and a person may have chosen it.
            var holder =
                    volume.holder().filter(id -> view.state().whyNotOffered(id).isEmpty());
            return fromSnapshots(view, group, now).stream()
                    .map(member -> member.edit().holder(holder).build())
                    .toList();
        }
        var cause = hasSource
                ? "none of its intact snapshots was taken together with the workload's other volumes"
                : "all its snapshots are damaged";
        return volume.lost() ? List.of() : List.of(lose(volume, cause, now));
    }

    private static Optional<VolumeSource.Snapshot> damagedSource(View view, NamedVolume volume) {
        return volume.source().orElse(null) instanceof VolumeSource.Snapshot from
                        && find(view, from).map(VolumeSnapshot::damaged).orElse(true)
                ? Optional.of(from)
                : Optional.empty();
    }

    private static Optional<NamedVolume> backToLastHolder(View view, NamedVolume volume, Instant now) {
        var recovery = volume.recovery().orElseThrow();
        return recovery.lastHolder()
                .flatMap(view::agent)
                .filter(LiveAgent::connected)
                .flatMap(agent -> VolumeFacts.generations(agent, volume)
                        .filter(found -> found >= recovery.generation() && found < volume.generation())
                        .boxed()
                        .max(Long::compare)
                        .map(newest -> resumed(volume, agent, newest, now)));
    }

    private static NamedVolume resumed(NamedVolume volume, LiveAgent agent, long generation, Instant now) {
        return volume.edit()
                .generation(volume.generation() + 1)
                .holder(Optional.of(agent.id()))
                .source(Optional.of(new VolumeSource.KeptCopy(generation)))
                .abandonedGeneration(volume.generation())
                .recovery(Optional.empty())
                .lost(false)
                .snapshotRequest(Optional.empty())
                .event(
                        now,
                        Kind.RECOVERED,
                        "Volume '%s' resumes with all its writes, because agent '%s' has returned."
                                .formatted(volume.name(), agent.info().hostname()))
                .build();
    }

    private static boolean isRestoring(NamedVolume volume) {
        return !volume.lost()
                && volume.source()
                        .filter(VolumeSource.Snapshot.class::isInstance)
                        .isPresent();
    }

    private List<NamedVolume> holderGone(View view, NamedVolume volume, boolean byDecision, Instant now) {
        var group = VolumeFacts.group(view.state(), volume);
        if (byDecision && defaultSource(volume, group).isPresent()) {
            return fromSnapshots(view, group, now);
        }
        return List.of(lose(
                volume,
                "agent '%s' is gone"
                        .formatted(VolumeFacts.hostname(
                                view.state(), volume.holder().orElseThrow())),
                now));
    }

    static NamedVolume lose(NamedVolume volume, String cause, Instant now) {
        var advice = volume.newestSnapshot()
                .map(newest -> "Its newest snapshot is %s old. Run 'moor volume recover %s' to use it."
                        .formatted(VolumeFacts.age(newest.at(), now), volume.name()))
                .orElse("It has no snapshot. Run 'moor volume recover %s' with --copy-on AGENT or --empty."
                        .formatted(volume.name()));
        return volume.edit()
                .lost(true)
                .event(now, Kind.LOST, "Volume '%s' is lost, because %s. %s".formatted(volume.name(), cause, advice))
                .build();
    }

    /**
     * A recovery gives up the latest writes, so it needs an agent that has stayed connected for a whole lease. Otherwise, the
     * masters may be the ones that were cut off, and the holder is about to return.
     */
    private boolean recoversByItself(View view, NamedVolume volume, Instant now) {
        // A machine that is down for maintenance returns with all of its data.
        if (volume.settings().lease().isZero()
                || volume.holder()
                        .flatMap(view.decided()::agent)
                        .filter(agent -> agent.standing() == AdmittedAgent.Standing.DOWN)
                        .isPresent()) {
            return false;
        }
        var group = VolumeFacts.group(view.state(), volume);
        return group.stream()
                        .allMatch(member -> member.settings().lease().isPositive()
                                && isStopped(member, now)
                                && defaultSource(member, group).isPresent())
                && haveCommonSnapshot(group)
                && new VolumePlacement(view.state(), view.config(), group)
                        .choose(agent -> VolumeFacts.elapsed(
                                volume.settings().lease(), connectedSince.getOrDefault(agent.id(), countedFrom), now))
                        .target()
                        .isPresent();
    }

    private boolean isStopped(NamedVolume volume, Instant now) {

        return volume.fencedUntil().isEmpty() && volume.enforcedLease().isPositive() && !now.isBefore(expiry(volume));
    }

    /** Recovers those of the volumes that have a snapshot or may start empty. */
    List<NamedVolume> fromSnapshots(View view, List<NamedVolume> group, Instant now) {
        return group.stream()
                .flatMap(member -> defaultSource(member, group)
                        .map(source -> nextGeneration(view, member, source, now)
                                .edit()
                                .recovery(recovery(view, member))
                                .build())
                        .stream())
                .toList();
    }

    /** A repeated recovery replaces only data to which no task has written, so the first one's last holder still has the newest. */
    private static Optional<NamedVolume.Recovery> recovery(View view, NamedVolume volume) {
        var absent = volume.holder()
                .filter(any -> VolumeFacts.holder(view.state(), volume).isEmpty());
        long generation = volume.source().orElse(null) instanceof VolumeSource.KeptCopy kept
                        && kept.volumeId().isEmpty()
                ? kept.generation()
                : volume.generation();
        return volume.recovery()
                .or(() -> Optional.of(new NamedVolume.Recovery(absent, generation)))
                .filter(any -> view.capabilities().allMastersHave(VolumeCopy.CAPABILITY));
    }

    /** Only a person may decide to combine data of different times. */
    private static boolean haveCommonSnapshot(List<NamedVolume> group) {
        return group.stream()
                .filter(VolumeRecovery::hasRegularSnapshots)
                .allMatch(member -> commonSnapshot(member, group).isPresent());
    }

    private static boolean hasRegularSnapshots(NamedVolume volume) {
        return volume.settings().snapshotEvery().isPositive()
                && volume.newestSnapshot().isPresent();
    }

    /** Returns the newest snapshot that was taken in one freeze with the other volumes. */
    private static Optional<VolumeSnapshot> commonSnapshot(NamedVolume volume, List<NamedVolume> group) {
        var others = group.stream().filter(VolumeRecovery::hasRegularSnapshots).toList();
        return volume.snapshots().reversed().stream()
                .filter(own -> !own.damaged()
                        && others.stream()
                                .allMatch(other -> other.snapshots().stream()
                                        .anyMatch(theirs -> !theirs.damaged()
                                                && theirs.request().equals(own.request()))))
                .findFirst();
    }

    static Optional<VolumeSource> defaultSource(NamedVolume volume, List<NamedVolume> group) {
        return commonSnapshot(volume, group)
                .or(volume::newestSnapshot)
                .<VolumeSource>map(snapshot -> new VolumeSource.Snapshot(volume.id(), snapshot.id()))
                .or(() -> volume.settings().emptyIfLost() && volume.snapshots().isEmpty()
                        ? Optional.of(new VolumeSource.Empty())
                        : Optional.empty());
    }

    /** Returns the volume without a holder. From then on, the old holder can neither renew its lease nor store a snapshot. */
    NamedVolume nextGeneration(View view, NamedVolume volume, VolumeSource source, Instant now) {
        return fenced(volume, now)
                .generation(volume.generation() + 1)
                .holder(Optional.empty())
                .source(Optional.of(source))
                .recovery(Optional.empty())
                .lost(false)
                .unconfirmed(false)
                .move(Optional.empty())
                .snapshotRequest(Optional.empty())
                .event(
                        now,
                        Kind.RECOVERED,
                        "%sVolume '%s' %s%s"
                                .formatted(
                                        damagedSource(view, volume)
                                                .map(from -> "Snapshot %.8s is damaged. ".formatted(from.snapshotId()))
                                                .orElse(""),
                                        volume.name(),
                                        describe(view, source, now),
                                        newerCopy(view, volume, source)))
                .build();
    }

    /** Keeps tasks out until the holder's lease has expired. */
    private NamedVolumeBuilder fenced(NamedVolume volume, Instant now) {
        var lease = Collections.max(
                List.of(volume.enforcedLease(), volume.settings().lease()));
        var fence = volume.fencedUntil()
                .or(() -> Optional.of(expiry(volume.edit().enforcedLease(lease).build()))
                        .filter(until -> lease.isPositive() && now.isBefore(until)));
        return volume.edit()
                .fencedUntil(fence)
                .enforcedLease(fence.isPresent() ? lease : volume.settings().lease());
    }

    /** Names the newest copy that has writes which the source lacks: the one that is replaced, or else the source of a recent move. */
    private static String newerCopy(View view, NamedVolume volume, VolumeSource source) {
        if (source instanceof VolumeSource.KeptCopy) {
            return "";
        }
        long recovered = source instanceof VolumeSource.Snapshot from
                ? find(view, from).orElseThrow().generation()
                : 0;
        return view.decided().agents().keySet().stream()
                .flatMap(id -> view.agent(id).filter(LiveAgent::connected).stream())
                .flatMap(agent ->
                        VolumeFacts.generations(agent, volume).mapToObj(generation -> Map.entry(generation, agent)))
                .filter(copy -> copy.getKey() >= recovered)
                .max(Map.Entry.comparingByKey())
                .map(copy ->
                        " Agent '%s' keeps generation %d, which is newer. To use that, run 'moor volume recover %s%s%s --force'."
                                .formatted(
                                        copy.getValue().info().hostname(),
                                        copy.getKey(),
                                        volume.name(),
                                        volume.role().equals(Role.DEFAULT)
                                                ? ""
                                                : " --role " + volume.role().value(),
                                        KeptCopy.flags(copy.getValue().id().value(), copy.getKey())))
                .orElse("");
    }

    private static String describe(View view, VolumeSource source, Instant now) {
        if (source instanceof VolumeSource.Snapshot from) {
            var at = find(view, from).orElseThrow().at();
            return "recovers from snapshot %.8s of %s, which is %s old. It lacks later writes."
                    .formatted(from.snapshotId(), at.truncatedTo(ChronoUnit.SECONDS), VolumeFacts.age(at, now));
        }
        return source instanceof VolumeSource.KeptCopy copy
                ? "recovers from the kept copy of generation %d.".formatted(copy.generation())
                : "starts again empty.";
    }

    static Optional<VolumeSnapshot> find(View view, VolumeSource.Snapshot source) {
        return view.decided().volumes().find(source.volumeId()).stream()
                .flatMap(volume -> volume.snapshots().stream())
                .filter(snapshot -> snapshot.id().equals(source.snapshotId()))
                .findFirst();
    }

    private static List<NamedVolume> place(View view, NamedVolume volume, Instant now) {
        var group = VolumeFacts.group(view.state(), volume);
        var partners = VolumeFacts.linked(view.state(), volume).stream()
                .filter(other -> !other.lost())
                .flatMap(other -> other.holder().stream())
                .filter(id -> view.state().whyNotOffered(id).isEmpty())
                .toList();
        var step = new VolumePlacement(view.state(), view.config(), group)
                .choose(agent -> partners.isEmpty() || partners.contains(agent.id()));
        if (step.target().isPresent()) {
            return group.stream()
                    .map(member -> member.edit().holder(step.target()).build())
                    .toList();
        }
        return view.live().awaited().isEmpty()
                ? restoreFailed(
                        volume,
                        step.obstacle()
                                + (volume.users().isEmpty()
                                        ? ""
                                        : ". To choose an agent, run 'moor volume recover %s --to AGENT'"
                                                .formatted(volume.name())),
                        now)
                : List.of();
    }

    /** Reports a failure that is retried, at most once an hour. */
    static List<NamedVolume> restoreFailed(NamedVolume volume, String cause, Instant now) {
        long started =
                volume.lastEvent(Kind.RECOVERED).map(NamedVolume.Event::number).orElse(0L);
        return volume.lastEvent(Kind.RESTORE_FAILED)
                        .filter(last ->
                                last.number() > started && !VolumeFacts.elapsed(Duration.ofHours(1), last.at(), now))
                        .isPresent()
                ? List.of()
                : List.of(volume.edit()
                        .event(
                                now,
                                Kind.RESTORE_FAILED,
                                "Cannot restore volume '%s' yet: %s Moorage keeps trying."
                                        .formatted(volume.name(), VolumeFacts.sentence(cause)))
                        .build());
    }
}
