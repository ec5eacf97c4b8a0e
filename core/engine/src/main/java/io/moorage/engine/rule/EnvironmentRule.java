package io.moorage.engine.rule;

import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.link.Capabilities;
import java.util.Optional;

/** Keeps an environment's tasks from the agents that would give them production's addresses. */
final class EnvironmentRule implements OfferRule {
    private static final Optional<AgentTest> SEPARATES = Optional.of(new Separates());

    @Override
    public String name() {
        return "environments";
    }

    @Override
    public Optional<AgentTest> test(FrameworkInfo framework, Role role) {
        return SEPARATES;
    }

    private record Separates() implements AgentTest {
        @Override
        public boolean passes(AgentInfo agent) {
            return agent.capabilities().contains(Capabilities.ENVIRONMENTS);
        }

        @Override
        public String reason(AgentInfo agent) {
            return "The agent is older than release 0.6, so it cannot separate environments.";
        }
    }
}
