package io.moorage.engine.volumes;

import io.moorage.api.AgentId;
import io.moorage.api.VolumeMount;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.engine.command.View;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.NamedVolume.Event.Kind;
import io.moorage.link.volume.VolumeCopy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Facts about named volumes that follow from the cluster's state. */
public final class VolumeFacts {
    private VolumeFacts() {}

    /** Returns the volume and all that tasks mount with it, directly or through others. They must share an agent. */
    public static List<NamedVolume> linked(ClusterState state, NamedVolume volume) {
        var found = new ArrayList<>(List.of(volume));
        var seen = new HashSet<>(Set.of(volume.id()));
        for (int i = 0; i < found.size(); i++) {
            var from = found.get(i);
            // A workload that drops a volume stays in that volume's record, so a link counts only if both sides have
            // it.
            mountedWith(from)
                    .filter(id -> !seen.contains(id))
                    .flatMap(id -> state.decided().volumes().find(id).stream())
                    .filter(other ->
                            other.destroyedAt().isEmpty() && mountedWith(other).anyMatch(from.id()::equals))
                    .filter(other -> seen.add(other.id()))
                    .forEach(found::add);
        }
        return found;
    }

    private static Stream<String> mountedWith(NamedVolume volume) {
        return volume.users().stream().flatMap(user -> user.mounted().stream());
    }

    /** Returns the linked volumes that have the same holder. They move, freeze and recover together. */
    public static List<NamedVolume> group(ClusterState state, NamedVolume volume) {
        return linked(state, volume).stream()
                .filter(other -> other.holder().equals(volume.holder()))
                .toList();
    }

    /** Returns whether the store may have a newer record of a volume that recovers with this one. */
    static boolean anyUnconfirmed(ClusterState state, NamedVolume volume) {
        return group(state, volume).stream().anyMatch(NamedVolume::unconfirmed);
    }

    /** Returns the holder if it is connected. */
    static Optional<LiveAgent> holder(ClusterState state, NamedVolume volume) {
        return volume.holder().flatMap(state::agent).filter(LiveAgent::connected);
    }

    /** Returns the holder's copy of the current generation, if the holder is connected and has reported it. */
    static Optional<VolumeCopy> copy(ClusterState state, NamedVolume volume, VolumeCopy.State inState) {
        return holder(state, volume)
                .flatMap(LiveAgent::volumes)
                .flatMap(all -> all.find(volume.id(), volume.generation(), inState));
    }

    /** Returns the generations of which an agent has a complete copy. */
    static LongStream generations(LiveAgent agent, NamedVolume volume) {
        return generations(agent, volume.id());
    }

    static LongStream generations(LiveAgent agent, String volumeId) {
        return agent.volumes().orElse(AgentVolumes.NONE).copies().stream()
                .filter(copy -> copy.volume().id().equals(volumeId) && copy.state() != VolumeCopy.State.INCOMING)
                .mapToLong(VolumeCopy::generation);
    }

    /** Returns the active tasks that mount the volume on its holder. */
    static Stream<LiveTask> tasks(ClusterState state, NamedVolume volume) {
        return unacknowledgedTasks(state, volume).filter(task -> !task.latest().terminal());
    }

    /** Like {@link #tasks}, with those whose framework has not yet acknowledged their end, and may replace them. */
    static Stream<LiveTask> unacknowledgedTasks(ClusterState state, NamedVolume volume) {
        return volume.holder().flatMap(state::agent).stream()
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> !task.info().volumes().isEmpty())
                .filter(task -> task.info().volumes().stream()
                        .flatMap(mount -> mount.binding().stream())
                        .anyMatch(binding -> binding.volumeId().equals(volume.id())));
    }

    /** Returns the mounts of a volume in its active tasks. */
    public static Stream<VolumeMount> mounts(ClusterState state, NamedVolume volume) {
        return tasks(state, volume)
                .flatMap(task -> task.info().volumes().stream())
                .filter(mount -> mount.name().equals(volume.name()));
    }

    static String hostname(ClusterState state, AgentId id) {
        return state.decided().agent(id).map(AdmittedAgent::hostname).orElse(id.value());
    }

    /** Returns an ID that no other leader, time or seed gives. */
    static String newId(View view, Instant now, Object... seed) {
        var text = List.of(view.epoch(), now, List.of(seed)).toString();
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "");
    }

    /** A time in the future comes from a clock that was stepped, and must not delay anything. */
    static boolean elapsed(Duration time, Instant since, Instant now) {
        return Duration.between(since, now).abs().compareTo(time) >= 0;
    }

    /** Returns whether it is time to try again. The delay doubles with each such event after the given time. */
    static boolean retryDue(
            NamedVolume volume, Kind failure, Instant after, Duration first, Duration longest, Instant now) {
        var failures = volume.events().stream()
                .filter(event -> event.kind() == failure && !event.at().isBefore(after))
                .toList();
        return failures.isEmpty()
                || elapsed(
                        BackoffPolicy.doubling(first, longest).delay(failures.size()),
                        failures.getLast().at(),
                        now);
    }

    static String age(Instant since, Instant now) {
        long seconds = Math.max(0, Duration.between(since, now).toSeconds());
        return seconds < 120 ? seconds + " s" : seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }

    /** Returns a cause, which may come from a tenant's program, as one line that ends with a period. */
    static String sentence(String cause) {
        var line = cause.replaceAll("\\p{Cc}+", " ").strip();
        return line.endsWith(".") ? line : line + ".";
    }
}
