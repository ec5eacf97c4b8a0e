package io.moorage.master.agents;

import io.moorage.api.AgentId;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.turn.Turn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the leader's committed decisions that an agent is unreachable, and that it is back. */
public final class ReachabilityLog {
    private static final Logger LOG = LoggerFactory.getLogger(ReachabilityLog.class);

    private ReachabilityLog() {}

    /** Called once for each released turn. */
    public static void log(Turn turn) {
        for (var change : turn.changes()) {
            if (change instanceof DurableChange.AgentMarkedUnreachable lost) {
                LOG.warn(
                        "Agent '{}' ({}) did not reconnect in time and is marked unreachable; its tasks may be replaced. Check the host. If it will not return, run 'moor mark-gone {}'.",
                        lost.agentId().value(),
                        hostname(turn, lost.agentId()),
                        lost.agentId().value());
            } else if (change instanceof DurableChange.AgentReadmitted back) {
                LOG.info("Agent '{}' ({}) is reachable again.", back.agentId().value(), hostname(turn, back.agentId()));
            }
        }
    }

    private static String hostname(Turn turn, AgentId id) {
        return turn.after().decided().agent(id).map(AdmittedAgent::hostname).orElse("unknown host");
    }
}
