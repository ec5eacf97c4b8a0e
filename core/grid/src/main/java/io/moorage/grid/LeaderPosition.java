package io.moorage.grid;

import io.moorage.engine.change.LiveChange;
import io.moorage.engine.turn.Turn;

/**
 * How far a leader has published. Standbys request it from the leader directly, to check their copy.
 *
 * @param turn the last turn that changed the state
 * @param taskTurn the last turn that added tasks
 */
public record LeaderPosition(long term, long turn, long taskTurn) {
    public static final LeaderPosition NONE = start(0);

    /** The position before the first turn of a term. */
    public static LeaderPosition start(long term) {
        return new LeaderPosition(term, 0, 0);
    }

    public LeaderPosition after(Turn released) {
        if (released.changes().isEmpty()) {
            return this;
        }
        boolean addsTasks = released.changes().stream()
                .anyMatch(change -> change instanceof LiveChange.TasksLaunched
                        || (change instanceof LiveChange.AgentConnected agent
                                && !agent.tasks().isEmpty()));
        return new LeaderPosition(term, released.number(), addsTasks ? released.number() : taskTurn);
    }

    boolean isBefore(LeaderPosition other) {
        return term < other.term || (term == other.term && turn < other.turn);
    }
}
