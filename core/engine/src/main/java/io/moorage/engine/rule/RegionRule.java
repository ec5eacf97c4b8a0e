package io.moorage.engine.rule;

import io.moorage.api.AgentInfo;
import io.moorage.api.FaultDomain;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import java.util.Optional;

/** Agents in another region than the master are far away: only frameworks that know of regions are offered them, as in Mesos. */
final class RegionRule implements OfferRule {
    private final Optional<AgentTest> near;

    RegionRule(FaultDomain master) {
        near = Optional.of(new Near(master.region()));
    }

    @Override
    public String name() {
        return "region";
    }

    @Override
    public Optional<AgentTest> test(FrameworkInfo framework, Role role) {
        return framework.capabilities().contains(FrameworkCapability.REGION_AWARE) ? Optional.empty() : near;
    }

    private record Near(String region) implements AgentTest {
        @Override
        public boolean passes(AgentInfo agent) {
            return agent.domain().map(FaultDomain::region).orElse(region).equals(region);
        }

        @Override
        public String reason(AgentInfo agent) {
            return "The agent is in %s and the masters are in region '%s', so it is only offered to frameworks with the REGION_AWARE capability."
                    .formatted(agent.domain().map(FaultDomain::toString).orElse("no region"), region);
        }
    }
}
