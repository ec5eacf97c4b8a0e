package io.moorage.master.agents;

import io.moorage.api.mesh.MeshRange;
import java.time.Duration;
import java.util.Optional;

/**
 * How links to agents are kept.
 *
 * @param pingInterval between two signs of life asked for
 * @param pingsMissedMax in a row, after which the agent's link is closed
 * @param fileTimeout how long a read of a sandbox may take
 * @param mesh the addresses that agents get in the mesh; absent if there is none
 */
public record AgentLinkConfig(
        Duration pingInterval, int pingsMissedMax, Duration fileTimeout, Optional<MeshRange> mesh) {
    public static final AgentLinkConfig DEFAULT =
            new AgentLinkConfig(Duration.ofSeconds(15), 5, Duration.ofSeconds(10));

    /** What waits to be written to one agent at most; beyond it the agent does not read and its link is closed. */
    static final int OUTBOUND_MESSAGES_MAX = 20_000;

    /** The agents that may be registering at once. */
    static final int REGISTRATIONS_MAX = 64;

    /** After this, an agent that is not registered no longer keeps others waiting. */
    static final Duration REGISTRATION_TURN = Duration.ofSeconds(3);

    /** Links open at once. */
    static final int SESSIONS_MAX = 60_000;

    /** Creates the settings of a cluster without a mesh. */
    public AgentLinkConfig(Duration pingInterval, int pingsMissedMax, Duration fileTimeout) {
        this(pingInterval, pingsMissedMax, fileTimeout, Optional.empty());
    }

    public AgentLinkConfig {
        if (pingInterval.toMillis() < 10 || pingsMissedMax < 2 || fileTimeout.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "Invalid agent connection settings: ping interval %s, missed ping limit %d, file timeout %s. The minimums are 10 ms, 2 and 1 ms."
                            .formatted(pingInterval, pingsMissedMax, fileTimeout));
        }
    }
}
