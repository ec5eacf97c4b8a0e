package io.moorage.server.master;

import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.engine.EngineConfig;
import io.moorage.master.MasterConfig;
import io.moorage.master.agents.AgentLinkConfig;

/** How patient a master is with its agents, in Mesos' two terms, and with frameworks that hold offers. */
public final class AgentTimes {
    private AgentTimes() {}

    /** The limits of a master as its flags say. */
    public static MasterConfig.Limits limits(MasterFlags flags) {
        var given = MasterConfig.Limits.DEFAULT;
        return limits(
                flags,
                new AgentPatience(
                        given.engine().agentReregisterTimeout(),
                        given.agentLinks().pingInterval(),
                        given.agentLinks().pingsMissedMax()));
    }

    /** The same with these times. */
    public static MasterConfig.Limits limits(MasterFlags flags, AgentPatience patience) {
        var given = MasterConfig.Limits.DEFAULT;
        return new MasterConfig.Limits(
                new EngineConfig(
                        patience.reregisterTimeout(),
                        patience.awayMax(),
                        flags.unreachableAgentAge(),
                        flags.offerTimeout(),
                        flags.allocation(),
                        flags.decisionsKept(),
                        flags.preemptAfter(),
                        LaunchPolicy.NONE),
                new AgentLinkConfig(
                        patience.pingTimeout(),
                        patience.pingsMissedMax(),
                        given.agentLinks().fileTimeout()),
                given.callbackTimeout(),
                given.answerTimeout(),
                given.commitTimeout(),
                given.eventTurnsMax(),
                given.eventChangesMax(),
                given.ring());
    }
}
