package io.moorage.server.master;

import io.moorage.engine.EngineConfig;
import io.moorage.master.agents.AgentLinkConfig;
import java.time.Duration;

/**
 * How patient a master is with its agents, in Mesos' terms.
 *
 * @param reregisterTimeout after which one that does not come back to a new master is unreachable
 * @param pingTimeout between two pings
 * @param pingsMissedMax in a row, after which it is unreachable
 */
public record AgentPatience(Duration reregisterTimeout, Duration pingTimeout, int pingsMissedMax) {
    private static final int PINGS_MIN = 2;
    private static final int PINGS_MAX = 1_000;

    public static final AgentPatience DEFAULT = new AgentPatience(
            EngineConfig.DEFAULT.agentReregisterTimeout(),
            AgentLinkConfig.DEFAULT.pingInterval(),
            AgentLinkConfig.DEFAULT.pingsMissedMax());

    public AgentPatience {
        pingsMissedMax = Math.clamp(pingsMissedMax, PINGS_MIN, PINGS_MAX);
    }

    /** Since it was last heard of: it misses pings without a link, too, however long it might take to come back to a new master. */
    Duration awayMax() {
        var silenceMax = pingTimeout.multipliedBy(pingsMissedMax);
        return reregisterTimeout.compareTo(silenceMax) < 0 ? reregisterTimeout : silenceMax;
    }
}
