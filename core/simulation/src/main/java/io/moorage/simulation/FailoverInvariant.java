package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.grid.Copy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * I18: a copy equals what the leader published as that turn, and no leader publishes after its successor. I19: a task
 * that a client has read stays in every successful read while it runs on an admitted agent.
 */
final class FailoverInvariant {
    private record Position(long term, long turn) {}

    private final SimWorld world;
    private final List<SimAgent> agents;
    private final Map<Position, ClusterState> states = new HashMap<>();
    private ClusterState lastRead = ClusterState.EMPTY;
    private long newestTerm;
    private boolean recordsStates;
    private boolean servesIncomplete;

    FailoverInvariant(SimWorld world, List<SimAgent> agents) {
        this.world = world;
        this.agents = agents;
    }

    /** Keeps published states from now on, to compare copies with. */
    void recordStates() {
        recordsStates = true;
    }

    /** Starts over for a restored cluster. */
    void reset() {
        states.clear();
        lastRead = ClusterState.EMPTY;
        newestTerm = 0;
    }

    void seed(Bug bug) {
        servesIncomplete |= bug == Bug.SERVES_INCOMPLETE_STATE;
    }

    void published(Copy turn) {
        if (turn.term() < newestTerm) {
            throw world.broken(
                    "I18: the leader of term %d released a turn in term %d.".formatted(turn.term(), newestTerm));
        }
        if (turn.term() > newestTerm && isServed(turn.state())) {
            requireRunningTasks(turn.state());
        }
        newestTerm = turn.term();
        if (recordsStates) {
            states.put(new Position(turn.term(), turn.sequence()), turn.state());
        }
    }

    void requirePublished(Copy copy) {
        var leaders = states.get(new Position(copy.term(), copy.sequence()));
        if (!copy.state().equals(leaders)) {
            throw world.broken(
                    "I18: the copy at turn %d of term %d differs from the leader's state:%n%s%ninstead of%n%s"
                            .formatted(copy.sequence(), copy.term(), copy.state(), leaders));
        }
    }

    /** A client reads the leader's state. */
    void read(ClusterState state) {
        if (isServed(state)) {
            requireRunningTasks(state);
            lastRead = state;
        }
    }

    private boolean isServed(ClusterState state) {
        return servesIncomplete || state.unknownAgents().isEmpty();
    }

    private void requireRunningTasks(ClusterState state) {
        for (var agent : agents) {
            var admitted = agent.agentId()
                    .flatMap(state.decided()::agent)
                    .filter(known -> known.standing() == AdmittedAgent.Standing.ADMITTED);
            for (var running : agent.runningTasks()) {
                var task = new TaskKey(running.frameworkId(), running.task().taskId());
                if (admitted.filter(known -> lists(lastRead, known.id(), task) && !lists(state, known.id(), task))
                        .isPresent()) {
                    throw world.broken("I19: a successful read lacks the running task '%s'."
                            .formatted(task.taskId().value()));
                }
            }
        }
    }

    private static boolean lists(ClusterState state, AgentId agent, TaskKey task) {
        return state.agent(agent).filter(live -> live.tasks().containsKey(task)).isPresent();
    }
}
