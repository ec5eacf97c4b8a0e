package io.moorage.engine.turn;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.DurableChange.MachinesBroughtUp;
import io.moorage.engine.change.DurableChange.MaintenanceScheduled;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.LiveChange.AgentConnected;
import io.moorage.engine.change.LiveChange.AgentDisconnected;
import io.moorage.engine.change.LiveChange.AgentRemoved;
import io.moorage.engine.change.LiveChange.FrameworkConnected;
import io.moorage.engine.change.LiveChange.FrameworkDropped;
import io.moorage.engine.change.LiveChange.FrameworkRemoved;
import io.moorage.engine.change.LiveChange.RolesRevived;
import io.moorage.engine.change.LiveChange.TaskForgotten;
import io.moorage.engine.change.LiveChange.TaskUpdated;
import io.moorage.engine.change.LiveChange.TasksLaunched;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Deadline;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.LiveAgent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Agents of which a turn may have changed who is to be asked to leave. Follows from changes, so that no turn looks at all agents,
 * and none at any while no maintenance or drain is planned.
 */
final class AgentsToVacate {
    private final Set<AgentId> touched = new LinkedHashSet<>();
    /** The agents whose drain waits for tasks to move. */
    private final Set<AgentId> moving = new LinkedHashSet<>();

    AgentsToVacate(Decided decided) {
        decided.agents().values().stream()
                .filter(agent -> agent.moveUntil().isPresent())
                .forEach(agent -> moving.add(agent.id()));
    }

    List<AgentId> touchedMoves() {
        return moving.isEmpty()
                ? List.of()
                : touched.stream().filter(moving::contains).toList();
    }

    /** Somebody answered, and it is time to ask again. */
    void follow(Command command) {
        if (command instanceof Command.PassTime time) {
            for (var due : time.due()) {
                if (due instanceof Deadline.InverseOfferAgain again) {
                    touched.add(again.agentId());
                }
            }
        }
    }

    void follow(Change change, ClusterState after) {
        if (change instanceof DurableChange.AgentDrainStarted drain) {
            touched.add(drain.agentId());
            moving.remove(drain.agentId());
            drain.moveUntil().ifPresent(at -> moving.add(drain.agentId()));
        }
        if (moving.isEmpty()
                && after.decided().maintenance().schedule().windows().isEmpty()
                && after.live().inverseOffers().isEmpty()) {
            return;
        }
        switch (change) {
            case MaintenanceScheduled c -> everywhere(after);
            case MachinesBroughtUp c -> everywhere(after);
            case AgentConnected c -> touched.add(c.agentId());
            case AgentDisconnected c -> touched.add(c.agentId());
            case AgentRemoved c -> touched.add(c.agentId());
            case TasksLaunched c -> touched.add(c.agentId());
            case TaskUpdated c -> touched.add(c.agentId());
            case TaskForgotten c -> touched.add(c.agentId());
            case FrameworkConnected c -> of(c.frameworkId(), after);
            case FrameworkDropped c -> of(c.frameworkId(), after);
            case FrameworkRemoved c -> of(c.frameworkId(), after);
            case RolesRevived c -> of(c.frameworkId(), after);
            case LiveChange.InverseOfferAnswered c when moving.contains(c.agentId()) -> touched.add(c.agentId());
            case DurableChange.VolumeSet c -> touched.addAll(moving);
            case DurableChange.AgentReactivated c
            when moving.contains(c.agentId()) -> {
                moving.remove(c.agentId());
                touched.add(c.agentId());
            }
            case DurableChange.RestoreConfirmed c -> touched.addAll(moving);
            case DurableChange.AgentMarkedGone c -> moving.remove(c.agentId());
            default -> {}
        }
    }

    private void everywhere(ClusterState after) {
        touched.addAll(after.live().inverseOffers().agents());
        var maintenance = after.decided().maintenance();
        after.agents().stream()
                .filter(agent -> maintenance.windowOf(agent.info()).isPresent())
                .map(LiveAgent::id)
                .forEach(touched::add);
    }

    private void of(FrameworkId id, ClusterState after) {
        touched.addAll(after.live().inverseOffers().agentsOf(id));
        after.live()
                .framework(id)
                .ifPresent(framework -> touched.addAll(framework.tasks().values()));
    }

    /** Those since the last time; each is to be looked at. */
    List<AgentId> take() {
        var taken = List.copyOf(touched);
        touched.clear();
        return taken;
    }
}
