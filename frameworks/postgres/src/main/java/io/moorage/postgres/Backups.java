package io.moorage.postgres;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.kind.Action;
import io.moorage.workload.operator.Context;
import java.util.List;
import java.util.Optional;

/** The base backups and the archive of the log. */
public final class Backups {
    static final List<Action> ACTIONS = List.of();

    /** The part of the status that belongs to backups. */
    public record State(String problem) {
        static final State FIRST = new State("");
    }

    private Backups() {}

    /** Adds to the definition of the members' service. */
    static void configure(Postgres definition, Context context, ObjectNode member) {
        MemberService.addScript(member, "backup.sh");
    }

    static State advance(Postgres definition, Context context, State state, Optional<ChildInstance> primary) {
        return state;
    }

    /** Returns the age of the last backup, for {@code moor describe} and the console. */
    static String summary(State state) {
        return "none";
    }

    /** Returns the problems that need an alert. */
    static List<String> faults(State state) {
        return List.of();
    }
}
