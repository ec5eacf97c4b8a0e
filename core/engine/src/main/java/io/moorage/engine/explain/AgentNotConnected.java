package io.moorage.engine.explain;

import java.util.List;

/** Nobody can start anything there now. */
final class AgentNotConnected implements Rule {
    static final String NAME = "agent-not-connected";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean saysNo(Pair pair) {
        return !pair.agent().connected();
    }

    @Override
    public String sentence(Pair pair) {
        return "agent '%s' (%s) has been disconnected since %s"
                .formatted(
                        pair.agentId(),
                        pair.agent().info().hostname(),
                        pair.agent().disconnectedAt().orElse(pair.now()));
    }

    @Override
    public List<Advice> advice(Pair pair) {
        return List.of(new Advice.ReconnectAgent(pair.agent().id()));
    }
}
