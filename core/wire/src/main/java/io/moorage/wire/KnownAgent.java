package io.moorage.wire;

import io.moorage.api.AgentInfo;
import java.time.Instant;
import java.util.Optional;

/**
 * What messages say of an agent beside its id.
 *
 * @param port where its tools are answered; 0 if nobody knows
 * @param unreachableSince present while it is
 * @param info present while the agent is registered
 */
public record KnownAgent(int port, Optional<Instant> unreachableSince, Optional<AgentInfo> info) {
    /** Of which nothing is known. */
    public static final KnownAgent UNKNOWN = new KnownAgent(0, Optional.empty());

    public KnownAgent(int port, Optional<Instant> unreachableSince) {
        this(port, unreachableSince, Optional.empty());
    }
}
