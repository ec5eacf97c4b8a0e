package io.moorage.postgres;

import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.kind.Action;
import io.moorage.workload.operator.Context;
import java.util.List;
import java.util.Optional;

/** The logins of applications, and the secret with their URL. */
public final class Credentials {
    static final List<Action> ACTIONS = List.of();

    /** The part of the status that belongs to the logins. */
    public record State(int generation) {
        static final State FIRST = new State(0);
    }

    private Credentials() {}

    static State advance(Context context, State state, Optional<ChildInstance> primary, int instances) {
        return state;
    }

    static boolean ready(State state) {
        return true;
    }
}
