package io.moorage.engine.volumes;

import io.moorage.api.AgentId;
import io.moorage.api.volume.DataLoss;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.volume.AgentVolumes;
import io.moorage.link.volume.NamedVolume;
import io.moorage.link.volume.VolumeCopy;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A complete copy of a volume that no task uses, on a connected agent. The agent and the generation are its address. */
public record KeptCopy(NamedVolume volume, LiveAgent agent, VolumeCopy copy) {
    /** Includes the copy of a lost volume on a host that has returned as a new agent. */
    public static boolean isKept(NamedVolume volume, VolumeCopy copy) {
        return copy.state() == VolumeCopy.State.KEPT || (volume.lost() && copy.state() == VolumeCopy.State.CURRENT);
    }

    /** Returns the copies of a volume, the newest generation first. */
    static List<KeptCopy> of(ClusterState state, NamedVolume volume) {
        return state.decided().agents().keySet().stream()
                .flatMap(id -> on(state, id))
                .filter(kept -> kept.volume.id().equals(volume.id()))
                .sorted(Comparator.comparingLong(KeptCopy::generation)
                        .reversed()
                        .thenComparing(KeptCopy::address))
                .toList();
    }

    static Stream<KeptCopy> on(ClusterState state, AgentId id) {
        return state.agent(id).filter(LiveAgent::connected).stream()
                .flatMap(agent -> agent.volumes().orElse(AgentVolumes.NONE).copies().stream()
                        .flatMap(copy -> state
                                .decided()
                                .volumes()
                                .find(copy.volume().id())
                                .filter(volume -> isKept(volume, copy))
                                .map(volume -> new KeptCopy(volume, agent, copy))
                                .stream()));
    }

    /** Describes the copies on an agent whose data may exist nowhere else. */
    public static Stream<String> irreplaceableOn(ClusterState state, AgentId id) {
        return on(state, id)
                .filter(KeptCopy::isIrreplaceable)
                .map(kept -> "a kept copy of volume '%s' of role '%s'"
                        .formatted(kept.volume.name(), kept.volume.role().value()));
    }

    /** Returns whether a volume is about to take the copy over. */
    static boolean isAwaited(ClusterState state, AgentId agent, String volumeId, long generation) {
        return state.decided().volumes().on(agent).stream()
                .anyMatch(other -> other.awaitsCopy(agent, volumeId, generation));
    }

    /** Returns the flags by which commands select a copy. */
    public static String flags(String agentId, long generation) {
        return " --copy-on %s --generation %d".formatted(agentId, generation);
    }

    long generation() {
        return copy.generation();
    }

    /** Returns false for the source of a move, as long as the next agent has its data. */
    boolean isIrreplaceable() {
        return volume.lost()
                || copy.volume().move().filter(NamedVolume.Move::last).isEmpty();
    }

    private String address() {
        return "%s@%s:%d".formatted(volume.id(), agent.id().value(), generation());
    }

    DataLoss loss() {
        return new DataLoss(
                address(),
                "the kept copy of %svolume '%s' (role '%s'), generation %d on agent '%s', which may have writes that no snapshot has"
                        .formatted(
                                volume.destroyedAt().isPresent() ? "the destroyed " : "",
                                volume.name(),
                                volume.role().value(),
                                generation(),
                                agent.info().hostname()));
    }
}
