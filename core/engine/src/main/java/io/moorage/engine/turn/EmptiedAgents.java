package io.moorage.engine.turn;

import io.moorage.api.AgentId;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.DurableChange.AgentDrainStarted;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.LiveChange.AgentConnected;
import io.moorage.engine.change.LiveChange.TaskForgotten;
import io.moorage.engine.state.ClusterState;
import io.moorage.link.volume.NamedVolume;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Agents that drain and of which a turn may have taken the last task or volume. Follows from changes, so that no turn looks at all agents. */
final class EmptiedAgents {
    private final Set<AgentId> emptied = new LinkedHashSet<>();

    void follow(ClusterState before, Change change, ClusterState after) {
        touched(before, change)
                .flatMap(after.decided()::agent)
                .filter(agent -> agent.draining())
                .ifPresent(agent -> emptied.add(agent.id()));
    }

    private static Optional<AgentId> touched(ClusterState before, Change change) {
        if (change instanceof DurableChange.VolumeSet set) {
            return before.decided().volumes().find(set.volume().id()).flatMap(NamedVolume::holder);
        }
        if (change instanceof AgentDrainStarted started) {
            return Optional.of(started.agentId());
        }
        if (change instanceof AgentConnected connected) {
            return Optional.of(connected.agentId());
        }
        if (change instanceof LiveChange.ExecutorRemoved removed) {
            return Optional.of(removed.agentId());
        }
        return change instanceof TaskForgotten forgotten ? Optional.of(forgotten.agentId()) : Optional.empty();
    }

    /** Those since the last time; each is to be looked at. */
    List<AgentId> take() {
        var taken = List.copyOf(emptied);
        emptied.clear();
        return taken;
    }
}
