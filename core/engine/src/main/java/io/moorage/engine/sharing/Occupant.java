package io.moorage.engine.sharing;

import io.moorage.api.Role;
import io.moorage.engine.allocation.QuotaBounds;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Work that occupies part of an agent during a pass: a {@link Running} task, or tasks with a time limit that are about to start. */
sealed class Occupant implements QuotaBounds.Holder permits Running {
    final AgentSpace space;
    /** The unreserved, regular amounts that others can use once it has ended. */
    final long[] frees;
    /** When its time limit ends it, or {@link Instant#MAX}. */
    final Instant end;
    /** Whether a hold already counts on its resources. */
    boolean awaited;

    private final Role role;

    Occupant(Role role, AgentSpace space, long[] frees, Instant end) {
        this.role = role;
        this.space = space;
        this.frees = frees;
        this.end = end;
    }

    static Stream<Running> running(List<Occupant> occupants) {
        return occupants.stream().filter(Running.class::isInstance).map(Running.class::cast);
    }

    boolean timed() {
        return end.isBefore(Instant.MAX);
    }

    @Override
    public Role role() {
        return role;
    }

    @Override
    public long[] amounts() {
        return frees;
    }
}
